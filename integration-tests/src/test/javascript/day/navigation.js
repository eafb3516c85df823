/** However the operator `olga` gets to a page, it is complete when it is first shown, and not only after a later poll. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { choose, POLL, VIEWPORT } from "../pages.js";
import { page as admin, context, open, site } from "./browser.js";

const own = await context.browser()?.newContext({ ignoreHTTPSErrors: true, viewport: VIEWPORT });
const page = await own?.newPage();
assert.ok(page);
page.setDefaultTimeout(90_000);

// Notes what is on the screen at the moment when a document first shows an address.
await page.addInitScript(() => {
  let last = "";
  document.addEventListener("shown", () => {
    if (last === location.pathname && document.documentElement.dataset.first) return;
    last = location.pathname;
    const parts = ["#nav", ".sheet main", ".toast"].map((part) => document.querySelectorAll(part).length);
    document.documentElement.dataset.first = JSON.stringify([last, document.querySelector("h1")?.textContent, parts]);
  });
});

/**
 * @param {() => Promise<unknown>} navigate
 * @param {string} path
 * @param {RegExp} heading
 */
const arrives = async (navigate, path, heading) => {
  await page.evaluate(() => delete document.documentElement.dataset.first);
  await navigate();
  const first = await page.waitForFunction(
    (wanted) =>
      document.documentElement.dataset.first?.includes(`"${wanted}"`) && document.documentElement.dataset.first,
    path,
    POLL,
  );
  const [, shown, parts] = JSON.parse(String(await first.jsonValue()));
  assert.deepEqual(parts, [1, 1, 1], `side bar, page and notice of ${path}`);
  assert.match(shown, heading);
};

const signIn = async () => {
  await page.locator("[data-login] [name=name]").fill("olga");
  await page.locator("[data-login] [name=password]").fill("correct horse battery");
  await page.keyboard.press("Enter");
};

/** @param {string} text */
const search = async (text) => {
  await page.keyboard.press("Control+k");
  await page.keyboard.type(text);
  await page.keyboard.press("Enter");
};

const STACK = "/stacks/trip";
const SERVICE = "/services/trip_web";

test("the page after signing in and after a deploy is there at once, and the notice stays behind", async () => {
  await page.goto(`${site}/deploy`);
  await arrives(signIn, "/deploy", /./);
  await page.getByLabel("Name of the stack").fill("trip");
  await page
    .getByLabel("File", { exact: true })
    .fill("services: { web: { image: busybox, init: true, command: sleep 1h } }");
  await arrives(() => page.getByRole("button", { name: "Deploy", exact: true }).click(), STACK, /^trip$/);
  assert.ok(await page.locator(".toast").isVisible());
  await arrives(() => page.locator(`main a[href="${SERVICE}"]`).first().click(), SERVICE, /^trip_web$/);
  assert.ok(await page.locator(".toast").isHidden());
});

test("so is the page after a search, a link, a reload, Back and Forward", async () => {
  await arrives(() => page.goto(site), "/", /./);
  await arrives(() => search("trip"), STACK, /^trip$/);
  await arrives(() => page.locator(`main a[href="${SERVICE}"]`).first().click(), SERVICE, /^trip_web$/);
  await arrives(() => page.reload(), SERVICE, /^trip_web$/);
  await choose(page, "Scale…");
  await arrives(() => page.goBack(), STACK, /^trip$/);
  assert.equal(await page.locator("dialog[open]").count(), 0);
  await arrives(() => page.goForward(), SERVICE, /^trip_web$/);
});

test("after a session has ended in a form, signing in brings the form back with its edits", async () => {
  await page.goto(`${site}${SERVICE}/settings#image`);
  await page.getByText("trip_web is healthy.").waitFor();
  const command = page.locator("#service-form #image [name=args]");
  await command.fill("sleep 2h");
  await open("/users/olga");
  await admin.getByRole("button", { name: "End", exact: true }).click();
  await page.getByText("Your session has ended.").waitFor();
  await arrives(signIn, `${SERVICE}/settings`, /^trip_web$/);
  assert.equal(await command.inputValue(), "sleep 2h");
});

test("so is the page after a form is saved, and after its object is removed", async () => {
  await arrives(() => page.getByRole("button", { name: "Save 1 change" }).click(), SERVICE, /^trip_web$/);
  assert.ok(await page.locator(".toast").isVisible());
  await arrives(() => page.goto(site + STACK), STACK, /^trip$/);
  await choose(page, "Remove…");
  await page.getByRole("dialog").getByRole("textbox").fill("trip");
  await arrives(() => page.getByRole("button", { name: "Remove", exact: true }).click(), "/stacks", /./);
  await page.context().close();
});
