/** A service is created, broken and mended in its form. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { choose } from "../pages.js";
import { open, page } from "./browser.js";

/** @param {string} name */
const button = (name) => page.getByRole("button", { name, exact: true });

/** @param {string} name */
async function apply(name) {
  await button(name).click();
  await page.waitForURL(/services\/formed$/);
}

test("a service is created with a failing health check, and mended", async () => {
  await open("/services");
  await page.getByRole("link", { name: "Create a service" }).click();
  await page.getByLabel("Name", { exact: true }).fill("formed");
  await page.getByLabel("Image", { exact: true }).fill("busybox");
  await page.getByLabel("Command", { exact: true }).fill("sh -c 'trap exit TERM; sleep 1h & wait'");
  for (const section of ["health", "restarts", "environment"]) await page.locator(`#${section} > summary`).click();
  await page.getByLabel("Health command").fill("echo not ready; exit 1");
  await page.getByLabel("Interval", { exact: true }).fill("soon");
  await page.getByLabel("Retries").fill("1");
  await page.getByLabel("Restart delay").fill("1s");
  await button("Add a variable").click();
  await page.keyboard.type("LEVEL");
  await page.getByLabel("Value", { exact: true }).fill("debug");
  await page.locator("#health").getByText("expected a duration with its unit").waitFor();
  await page.locator("[name=health-interval]").fill("300ms");
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(sessionStorage)), /debug/);

  await page.locator("#nav").getByRole("link", { name: "Services" }).click();
  await page.getByRole("link", { name: "Create a service" }).click();
  assert.equal(await page.getByLabel("Value", { exact: true }).inputValue(), "debug");
  await apply("Create");
  await page.getByRole("link", { name: "Releases" }).click();
  await page.locator("#definition summary").click();
  await page.locator("#definition").getByText("echo not ready; exit 1").waitFor();

  await open("/services/formed/settings#health");
  await page.getByLabel("Health command").fill("true");
  await apply("Save 1 change");
  await page.getByText("formed is healthy.").waitFor();

  await choose(page, "Remove…");
  await page.locator("#remove [name=name]").fill("formed");
  await button("Remove").click();
  await page.locator("#remove").waitFor({ state: "hidden" });
});
