/** How the operator gets around: by links, buttons and the search, and never by typing an address. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { page } from "../day/browser.js";
import { inspectPage } from "../pages.js";

/** Long enough for a busy machine to pull an image and start its tasks. */
const LIMIT_MS = 240_000;
page.setDefaultTimeout(LIMIT_MS);

let failed = false;

/**
 * A test that is skipped once an earlier one has failed. Its failure includes what the page shows.
 * @param {string} name
 * @param {() => Promise<void>} body
 */
export function step(name, body) {
  test(name, async (context) => {
    if (failed) return context.skip("an earlier step has failed");
    try {
      await body();
    } catch (cause) {
      failed = true;
      throw new Error(
        `${/** @type {Error} */ (cause).stack}\n${page.url()}\n${await page.locator("body").ariaSnapshot()}`,
      );
    }
  });
}

/**
 * Repeats a check until it passes.
 * @param {() => unknown} check
 */
export async function eventually(check) {
  const end = performance.now() + LIMIT_MS;
  for (;;) {
    try {
      return await check();
    } catch (failure) {
      if (performance.now() > end) throw failure;
      await sleep(500);
    }
  }
}

/** @typedef {import("playwright-core").Locator} Locator */

export const main = page.locator("#main");
export const dialog = page.getByRole("dialog");
export const plan = page.locator("#form-plan");

/**
 * @param {string | RegExp} name
 * @param {Locator} within
 */
export const press = (name, within = main) => within.getByRole("button", { name, exact: true }).click();

/**
 * Follows a link to another page, and waits until that page has replaced this one.
 * @param {string | RegExp} name
 * @param {Locator} within
 */
export async function follow(name, within = main) {
  const link = within.getByRole("link", { name, exact: true }).first();
  const { pathname } = new URL((await link.getAttribute("href")) ?? "", page.url());
  await link.click();
  await shown(pathname);
}

// The address changes as soon as a page is requested. This attribute changes when the page has arrived.
await page.evaluate(() =>
  document.addEventListener("shown", () => document.documentElement.setAttribute("data-shown", location.pathname)),
);

/** @param {string} path */
export const shown = (path) => page.locator(`html[data-shown="${path}"]`).waitFor();

/** @param {string} name of a link in the side bar, which may be followed by a count of problems */
export const visit = (name) => follow(new RegExp(`^${name}`), page.locator("#nav"));

/** @param {string} name of an object or an action */
export async function search(name) {
  await press(/^Search/, page.locator("#nav"));
  await dialog.getByRole("textbox").fill(name);
  await follow(new RegExp(`^${name} (Service|Stack|Volume|Node|Action)`), dialog);
}

/** @param {string} service */
export async function settingsOf(service) {
  await search(service);
  await follow("Settings");
}

/**
 * Opens a group of a form, unless it is open.
 * @param {string} id
 */
export async function group(id) {
  const details = page.locator(`details#${id}`);
  if ((await details.getAttribute("open")) === null) await details.locator("> summary").click();
  return details;
}

/**
 * @param {Locator} within
 * @param {Record<string, string>} values by the labels of their fields
 */
export async function fill(within, values) {
  for (const [label, value] of Object.entries(values)) await within.getByLabel(label, { exact: true }).fill(value);
}

/**
 * Chooses a daily schedule.
 * @param {Locator} within
 * @param {string} time such as 03:30
 */
export async function everyDayAt(within, time) {
  await within.getByLabel("Repeat").selectOption("Every day");
  await fill(within, { At: time });
}

/**
 * Saves the form of a service or volume.
 * @param {string} next the path that it leads to
 */
export async function save(next) {
  await plan.locator("[data-save]").click();
  await shown(next);
}

/**
 * Reviews and saves a form of the cluster's settings.
 * @param {Locator} within
 */
export async function review(within) {
  await press(/^Review /, within);
  const saved = page.waitForResponse(/\/do\//);
  await press("Save", dialog);
  const answer = await saved;
  if (!answer.ok()) throw new Error(await answer.text());
}

/**
 * Checks the page that is shown with axe, and in narrow windows.
 * @param {string} name
 */
export async function inspect(name) {
  assert.deepEqual(Object.values(await inspectPage(page, name)).flat(), []);
}
