/** A task's page: its states and health check, a file of its container, and its replacement. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { choose } from "../pages.js";
import { context, open, page } from "./browser.js";

test("a task shows its states and files, and is replaced", async () => {
  await open("/create");
  await page.getByLabel("Name", { exact: true }).fill("single");
  await page.getByLabel("Image", { exact: true }).fill("busybox");
  await page.getByLabel("Command", { exact: true }).fill("sh -c 'echo begun; trap exit TERM; sleep 1h & wait'");
  await page.locator("#health > summary").click();
  await page.getByLabel("Health command").fill("echo well");
  await page.getByLabel("Interval", { exact: true }).fill("1s");
  await page.getByRole("button", { name: "Create", exact: true }).click();
  await page.waitForURL(/services\/single$/);

  await open("/tasks/single.1");
  await page.waitForSelector("#states li:has-text('running')");
  assert.match(await page.locator("#states").innerText(), /created.*assigned.*preparing.*starting.*running/s);
  await page.waitForSelector("#task-health pre:text-is('well')");
  await page.waitForSelector("#task-lines li:has-text('begun')");
  const old = await page.locator("dt:text-is('ID') + dd").innerText();

  await choose(page, "Browse the files");
  await page.getByRole("link", { name: "etc/", exact: true }).click();
  await page.getByRole("link", { name: "hosts", exact: true }).click();
  await page.waitForSelector("#task-file pre:has-text('localhost')");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download" }).click();
  assert.match(await readFile(await (await download).path(), "utf8"), /localhost/);

  await open(`/tasks/${old}`);
  const [shell] = await Promise.all([context.waitForEvent("page"), page.getByText("Open a shell").click()]);
  await shell.getByText("Connected", { exact: true }).waitFor();
  await choose(page, "Replace this task…");
  await page.click("#replace .primary");
  await page.waitForSelector(`dt:text-is('Replaces') + dd:has-text('${old}')`);
  await page.waitForSelector(".sentence:has-text('has been running')");
  const replacement = await page.locator("dt:text-is('ID') + dd").innerText();
  await shell.getByRole("button", { name: "Connect again" }).click();
  await shell.getByText("Connected", { exact: true }).waitFor();
  assert.equal(await shell.locator("#task").innerText(), replacement.slice(0, 12));
  await shell.close();

  await open("/services/single");
  await choose(page, "Remove…");
  await page.fill("#remove [name=name]", "single");
  await page.click("#remove .primary");
  await page.waitForSelector("#remove", { state: "hidden" });
});
