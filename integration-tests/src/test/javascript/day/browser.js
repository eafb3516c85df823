/** One signed-in browser for the tests in this directory. DASHBOARD_LINK is what `muster dashboard` printed. */
import assert from "node:assert/strict";
import { after, afterEach } from "node:test";
import { chromium } from "playwright-core";
import { VIEWPORT } from "../pages.js";

const link = process.env.DASHBOARD_LINK ?? "";
export const site = new URL(link).origin;

const browser = await chromium.launch({
  executablePath: "/usr/bin/chromium",
  args: ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update"],
});
export const context = await browser.newContext({
  ignoreHTTPSErrors: true,
  viewport: VIEWPORT,
  reducedMotion: "reduce",
  timezoneId: "Asia/Kathmandu",
});
export const page = await context.newPage();
page.setDefaultTimeout(90_000);

/** @type {string[]} */
const complaints = [];
page.on("console", (message) => {
  if (message.type() === "error" && !/ 40[0149] /.test(message.text())) complaints.push(message.text());
});
page.on("pageerror", (error) => complaints.push(error.message));

await page.goto(link);
await page.waitForSelector("#live", { state: "attached" });

afterEach(() => assert.deepEqual(complaints.splice(0), []));
after(async () => await browser.close());

/** @param {string} address */
export async function open(address) {
  await page.goto(site + address);
  await page.waitForSelector("#live", { state: "attached" });
}
