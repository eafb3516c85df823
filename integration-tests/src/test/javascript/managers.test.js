/**
 * What an operator sees in a real browser when managers fail. DASHBOARD_LINK is what a manager printed that does not lead. The test
 * writes what is to happen next as a line into STEPS, and then looks at the page until it says so.
 */
import assert from "node:assert/strict";
import { appendFileSync, readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { chromium } from "playwright-core";
import { choose } from "./pages.js";

const link = process.env.DASHBOARD_LINK ?? "";
const site = new URL(link).origin;

/** @type {import("playwright-core").Browser} */
let browser;
/** @type {import("playwright-core").Page} */
let page;

/** @param {string} step */
const next = (step) => appendFileSync(process.env.STEPS ?? "", `${step}\n`);

/** @param {string} text */
const bannerShows = (text) => page.locator("#banner").getByText(text).waitFor();
const bannerIsHidden = () => page.locator("#banner").waitFor({ state: "hidden" });

before(async () => {
  browser = await chromium.launch({
    executablePath: "/usr/bin/chromium",
    args: ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update"],
  });
  page = await (await browser.newContext({ ignoreHTTPSErrors: true, reducedMotion: "reduce" })).newPage();
  page.setDefaultTimeout(90_000);
  await page.goto(link);
  await page.waitForSelector("#live");
  await page.goto(`${site}/services/web`);
  await page.waitForSelector("#live");
});

after(async () => await browser?.close());

test("a change of leader is over by itself, and then changes work", async () => {
  next("kill the leader");
  await choose(page, "Scale…");
  await page.getByRole("spinbutton").fill("2");
  // Until another one leads, the button may wait too.
  await page.getByRole("button", { name: "Scale", exact: true }).click();
  await page.locator(".toast:not([hidden]), dialog .error:not([hidden])").first().waitFor();
  assert.match(await page.locator("body").innerText(), /web is scaled to 2 tasks\./);
});

test("without a majority it says since when, where else to look, and that nothing can be changed", async () => {
  next("kill the other one");
  await bannerShows("This manager has had no contact with other managers since");
  await bannerShows("2 of 3 managers do not respond");
  assert.ok(await page.locator("[data-dialog=scale]").isDisabled());
  await page.locator("body.stale #live", { hasText: "As of" }).waitFor();
  await page.getByRole("link", { name: "Health", exact: true }).click();
  await page.getByRole("heading", { name: "1 of 3 managers responds." }).waitFor();
  assert.equal(await page.getByRole("row", { name: /does not respond/ }).count(), 2);
  await page.goBack();
  const other = page.locator("#banner a").first();
  assert.match((await other.getAttribute("href")) ?? "", /^https:\/\/.*:9377$/);
  next("start both");
  await bannerIsHidden();
  await page.locator("[data-dialog=scale]:enabled").waitFor({ state: "attached" });
});

test("when its own manager is gone the page stays, names the others, and goes on when it is back", async () => {
  while (!readFileSync(process.env.STEPS ?? "", "utf8").includes("both are ready")) await setTimeout(200);
  await page.reload();
  await page.locator("#banner a").nth(1).waitFor({ state: "attached" });
  next("kill this one");
  await bannerShows("This manager has not responded since");
  assert.ok(await page.getByLabel("More actions").isVisible());
  assert.ok((await page.locator("#banner a").count()) > 0);
  next("start this one");
  await bannerIsHidden();
  await page.locator("#live", { hasText: /^Live$/ }).waitFor();
});

test("a page shows why its manager is unavailable, and outlasts a closed port after that", async () => {
  const body = "<h1>This manager is starting.</h1>";
  await page.route("**/*", (route) =>
    route.fulfill({ status: 503, headers: { "Retry-After": "5" }, contentType: "text/html", body }),
  );
  await page.getByRole("heading", { name: "This manager is starting." }).waitFor();
  await page.route("**/*", (route) => route.abort("connectionrefused"));
  await page.waitForEvent("requestfailed");
  await page.unrouteAll();
  await page.locator("#live", { hasText: /^Live$/ }).waitFor();
});
