/**
 * Checks every page with axe and in narrow windows. If SCREENSHOTS names a folder, each page is saved there in each
 * colour scheme and width.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

/** @typedef {import("playwright-core").Page} Page */

const screenshots = process.env.SCREENSHOTS;
const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
export const VIEWPORT = { width: 1280, height: 900 };
/** By default a condition is checked in every frame, and a browser without a GPU then draws all the time. */
export const POLL = { polling: 100 };
const PAGES = {
  overview: "/",
  services: "/services",
  service: "/services/web",
  failing: "/services/crash",
  tasks: "/services/crash/tasks",
  releases: "/services/web/releases#definition",
  serviceLogs: "/services/web/logs",
  task: "/tasks/web.1",
  create: "/create",
  change: "/services/web/settings?add=route#routes",
  stack: "/stacks/shop",
  nodes: "/nodes",
  node: "/nodes/node-1",
  stacks: "/stacks",
  logs: "/logs?service=web",
  search: "/logs?service=web&service=crash&q=payments",
  health: "/health",
  settings: "/settings#backups",
  account: "/account",
  routes: "/routes",
  networks: "/networks",
  secrets: "/secrets",
  images: "/images",
  registries: "/registries?registry=registry.example.com",
  config: "/configs/app.conf",
  volumes: "/volumes",
  volume: "/volumes/notes",
  volumeSettings: "/volumes/notes/settings",
  users: "/users",
  audit: "/audit",
  deploy: "/deploy",
  editor: "/stacks/shop/deploy",
  network: "/networks/shop_default",
  configs: "/configs",
  user: "/users/ann",
  files: "/tasks/web.1/files",
  missing: "/services/wbe",
};

/**
 * Opens the menu of the page's actions, and clicks one of them.
 * @param {import("playwright-core").Page} page
 * @param {string} action
 */
export async function choose(page, action) {
  await page.getByLabel("More actions").click();
  await page.locator("#menu").getByText(action).click();
}

/**
 * Shows a page with its log lines, in the document that is loaded. A new document costs five times as much, and axe
 * would have to be loaded again.
 * @param {Page} page
 * @param {string} address
 */
async function show(page, address) {
  await page.evaluate(async (next) => {
    const shown = new Promise((resolve) => document.addEventListener("shown", resolve, { once: true }));
    document.body.replaceChildren();
    history.pushState(null, "", next);
    dispatchEvent(new PopStateEvent("popstate"));
    await shown;
  }, address);
  await page.waitForFunction(
    () => document.querySelector("#live") && !document.querySelector("[data-lines]:empty"),
    undefined,
    POLL,
  );
}

/**
 * @param {Page} page
 * @param {string} name
 */
async function screenshot(page, name) {
  if (screenshots) await page.screenshot({ path: `${screenshots}/${name}.png`, fullPage: true });
}

// The schemes differ only in their colours, so the second one needs only the rules about colours.
export const AXE_OPTIONS = /** @type {const} */ ([
  ["light", { resultTypes: ["violations"] }],
  ["dark", { resultTypes: ["violations"], runOnly: ["color-contrast", "link-in-text-block"] }],
]);
// At 200 % zoom, a window of 1280 pixels has 640.
export const WIDTHS = [640, 360];

/** The page, and each panel in it: a panel that is too wide scrolls by itself. Only a program's text may do that. */
const TOO_WIDE = `[document.documentElement, ...document.querySelectorAll(".section > *, .panel")]
  .some(part => part.scrollWidth > part.clientWidth + 1 && !part.matches(".log, .well, .editor"))`;

/**
 * Checks the page that is shown. Returns what is wrong, by colour scheme and by width.
 * @param {Page} page
 * @param {string} name
 */
export async function inspectPage(page, name) {
  /** @type {Record<string, string[]>} */
  const found = {};
  if (await page.evaluate("!window.axe")) await page.evaluate(axe);
  for (const [colorScheme, options] of AXE_OPTIONS) {
    await page.emulateMedia({ colorScheme });
    await screenshot(page, `${name}-${colorScheme}`);
    found[colorScheme] = await page.evaluate(`axe.run(${JSON.stringify(options)}).then(result =>
      result.violations.map(one => "${name}: " + one.id + ": " + one.nodes[0].html))`);
  }
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 800 });
    await page.waitForFunction((wanted) => innerWidth === wanted, width, POLL);
    // Charts are drawn again in the frame after a change of size.
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
    await screenshot(page, `${name}-${width}`);
    found[width] = (await page.evaluate(TOO_WIDE)) ? [`${name} at ${width}`] : [];
  }
  await page.setViewportSize(VIEWPORT);
  return found;
}

/**
 * Visits each page once, and checks it.
 * @param {Page} page
 * @param {string} site
 */
export async function inspectPages(page, site) {
  /** @type {Record<string, string[]>} */
  const found = { light: [], dark: [], 640: [], 360: [] };
  await page.goto(site);
  await page.waitForSelector("#live", { state: "attached" });
  for (const [name, address] of Object.entries(PAGES)) {
    await show(page, address);
    for (const [variant, faults] of Object.entries(await inspectPage(page, name))) found[variant].push(...faults);
  }
  return found;
}
