/** Times are those of the browser's zone, which is 5:45 ahead of UTC here. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { choose } from "../pages.js";
import { open, page } from "./browser.js";

/**
 * Checks that an element shows the time of its tooltip.
 * @param {import("playwright-core").Locator} element
 */
async function assertLocal(element) {
  const [text, title] = await element.evaluate((one) => [one.textContent, one.getAttribute("title")]);
  const [, hour, minute] = /(\d\d):(\d\d)[:.\d]*\sUTC$/.exec(title ?? "") ?? assert.fail(`no UTC in ${title}`);
  const expected = new Date(Date.UTC(2026, 0, 1, Number(hour) + 5, Number(minute) + 45)).toISOString().slice(11, 16);
  assert.match(text ?? "", new RegExp(`(^|\\s)${expected}(?![:\\d]*\\sUTC)`));
}

test("times are local in lists, sentences, charts and logs, and the user's text stays as it is", async () => {
  await open("/deploy");
  await page.getByLabel("Name of the stack").fill("zone");
  await page
    .getByLabel("File", { exact: true })
    .fill(`services: { web: { image: busybox, init: true, command: "sh -c 'echo at 01:02 UTC; sleep 1h'" } }`);
  await page.getByRole("button", { name: "Deploy", exact: true }).click();
  await page.waitForURL(/stacks\/zone$/);
  await assertLocal(page.locator(".clock time"));
  await assertLocal(page.locator("#deploys time").first());
  await assertLocal(page.locator("#stack-file").getByText("deployed at"));
  assert.match((await page.locator("#stack-file").textContent()) ?? "", /at 01:02 UTC/);

  await open("/services/zone_web?range=15m");
  await page.locator(".plot canvas").first().waitFor();
  await page.locator(".charts").press("ArrowLeft");
  await assertLocal(page.locator(".charts time").first());

  await open("/services/zone_web/releases#definition");
  assert.match(await page.locator("#definition").innerText(), /echo at 01:02 UTC/);

  await open("/services/zone_web/logs");
  const line = page.locator("#log li", { hasText: "at 01:02 UTC" });
  await assertLocal(line.locator("time"));
  const second = (await line.locator("time").innerText()).slice(0, 8);
  await page.getByRole("button", { name: "Add a filter" }).click();
  await page.getByLabel("Since").fill(second);
  await page.keyboard.press("Enter");
  await assertLocal(page.locator(".chip > span", { hasText: "since" }));
  assert.match(await page.locator(".chip", { hasText: "since" }).innerText(), new RegExp(second.slice(0, 5)));
  await page.locator("#log-state").getByText("1 line since").waitFor();

  await open("/stacks/zone");
  await choose(page, "Remove…");
  await page.getByRole("dialog").getByRole("textbox").fill("zone");
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  await page.waitForURL(/stacks$/);
});
