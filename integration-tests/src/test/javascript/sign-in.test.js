/** The sign-in page and the second factor. SignInIT runs this on an empty cluster; each test builds on the one before. */
import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { after, before, test } from "node:test";
import { chromium } from "playwright-core";
import { choose, inspectPage, VIEWPORT } from "./pages.js";

/** @typedef {import("playwright-core").Page} Page */

const link = process.env.DASHBOARD_LINK || "";
const site = new URL(link).origin;
const PASSWORD = "correct horse battery";

/** @type {import("playwright-core").Browser} */
let browser;
/** @type {Page} */
let root;
/** @type {Page} */
let ann;
/** @type {string[]} */
const complaints = [];
let key = "";
/** @type {string[]} */
let recovery = [];

async function newPage() {
  const page = await (
    await browser.newContext({ ignoreHTTPSErrors: true, viewport: VIEWPORT, reducedMotion: "reduce" })
  ).newPage();
  page.setDefaultTimeout(90000);
  page.on("pageerror", (error) => complaints.push(error.message));
  return page;
}

/**
 * The code that an app shows now, or some steps later.
 * @param {string} base32
 */
function code(base32, later = 0) {
  const bits = [...base32.replaceAll(" ", "")]
    .map((letter) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(letter).toString(2).padStart(5, "0"))
    .join("");
  const secret = Buffer.from((bits.match(/.{8}/g) || []).map((byte) => Number.parseInt(byte, 2)));
  const step = Buffer.alloc(8);
  step.writeBigInt64BE(BigInt(Math.floor(Date.now() / 30000) + later));
  const hash = createHmac("sha1", secret).update(step).digest();
  return String((hash.readUInt32BE(hash[19] & 15) & 0x7fffffff) % 1e6).padStart(6, "0");
}

/**
 * @param {Page} page
 * @param {string} name
 */
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

/**
 * @param {Page} page
 * @param {string} name
 */
async function inspect(page, name) {
  assert.deepEqual(Object.values(await inspectPage(page, name)).flat(), []);
}

async function givePassword(password = PASSWORD) {
  await ann.getByLabel("Name", { exact: true }).fill("ann");
  await ann.getByLabel("Password", { exact: true }).fill(password);
  await press(ann, "Sign in");
}

/** @param {string} text */
async function giveCode(text) {
  await ann.getByLabel("Code", { exact: true }).fill(text);
  await press(ann, "Sign in");
}

/** @param {string} name */
async function addUser(name, password = "") {
  await root.goto(`${site}/users`);
  await press(root, "Add a user…");
  await root.getByRole("textbox", { name: "Name", exact: true }).fill(name);
  await root.locator("#add [name=password]").fill(password);
  await press(root, "Add");
}

before(async () => {
  browser = await chromium.launch({
    executablePath: "/usr/bin/chromium",
    args: ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update"],
  });
  [root, ann] = [await newPage(), await newPage()];
  // The link also works when it is pasted over the sign-in page.
  await root.goto(site);
  await root.getByLabel("Password").waitFor();
  await root.evaluate((address) => location.assign(address), link);
  await root.waitForSelector("#live");
  await addUser("ann", PASSWORD);
  await root.getByText("ann has an account").waitFor();
});

after(async () => await browser?.close());

test("the sign-in page names the product, and keeps the name after a wrong password", async () => {
  await ann.goto(`${site}/account`);
  await ann.getByText("Muster", { exact: true }).waitFor();
  assert.equal(await ann.getByRole("status").innerText(), "");
  const widths = await ann
    .locator("input:visible, .primary")
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().width));
  assert.deepEqual(widths, [widths[0], widths[0], widths[0]]);
  await inspect(ann, "sign-in");
  await givePassword("wrong");
  await ann.getByText("The name or the password is wrong.").waitFor();
  assert.equal(await ann.getByLabel("Name").inputValue(), "ann");
  await givePassword();
  await ann.getByText("You are ann").waitFor();
});

test("a user sets up a second factor, and sees the recovery codes once", async () => {
  await press(ann, "Set up…");
  key = await ann.locator(".factor-key code").innerText();
  await inspect(ann, "factor-dialog");
  await ann.getByLabel("Code from the app").fill(code(key));
  await ann.locator("#factor").getByLabel("Current password").fill(PASSWORD);
  await press(ann, "Set up");
  recovery = (await ann.locator(".recovery-codes code").innerText()).split("\n");
  assert.equal(recovery.length, 10);
  await inspect(ann, "recovery-dialog");
  await press(ann, "I have saved them");
  await ann.getByText("Recovery codes left: 10").waitFor();
  assert.ok(!(await ann.content()).includes(recovery[0]));
  await inspect(ann, "account-with-factor");
});

test("signing in asks for a code, which works once", async () => {
  await press(ann, "Sign out");
  await givePassword();
  await ann.getByText("Enter the code").waitFor();
  await inspect(ann, "sign-in-code");
  const next = code(key, 1);
  await giveCode(next);
  await press(ann, "Sign out");
  await givePassword();
  await giveCode(next);
  await ann.getByText("has been used").waitFor();
  await press(ann, "Start again");
  await givePassword();
  await giveCode(recovery[0]);
  await ann.getByText("Recovery codes left: 9").waitFor();
});

test("a user replaces the second factor with a recovery code, and needs a valid one to turn it off", async () => {
  await press(ann, "Replace…");
  await ann.getByLabel("Code from the app").fill(code(await ann.locator(".factor-key code").innerText()));
  await ann.locator("#factor").getByLabel("Current password").fill(PASSWORD);
  await ann.getByLabel("Code of the old second factor").fill(recovery[1]);
  await press(ann, "Replace");
  await press(ann, "I have saved them");
  await ann.getByText("Recovery codes left: 10").waitFor();

  await press(ann, "Turn off…");
  await ann.locator("#turn-off").getByLabel("Current password").fill(PASSWORD);
  await ann.getByLabel("Code", { exact: true }).fill(recovery[2]);
  await press(ann, "Turn off");
  await ann.getByText("The recovery code is wrong").waitFor();
  await ann.keyboard.press("Escape");
});

test("an admin's reset ends the session, and the page says so", async () => {
  await root.goto(`${site}/users/ann`);
  await choose(root, "Reset the second factor…");
  await press(root, "Reset");
  await ann.getByText("Your session has ended").waitFor();
  await inspect(ann, "sign-in-ended");
  await givePassword();
  await ann.getByText("It is off.").waitFor();
});

test("when it is required, an invited user sets it up before seeing anything", async () => {
  await root.goto(`${site}/users`);
  await press(root, "Require it…");
  await root.getByText("must set it up when they sign in: ann.").waitFor();
  await press(root, "Require");
  await root.getByText("It is required.").waitFor();
  await inspect(root, "users-with-factor");
  await ann.getByText("Your session has ended").waitFor();

  await addUser("bob");
  const bob = await newPage();
  await bob.goto(await root.locator("[data-link]").innerText());
  await bob.getByLabel(/Password/).fill(PASSWORD);
  await inspect(bob, "invited");
  await press(bob, "Sign in");
  const offered = await bob.locator(".factor-key code").innerText();
  await inspect(bob, "sign-in-set-up");
  await bob.getByLabel("Code from the app").fill(code(offered));
  await press(bob, "Sign in");
  await bob.getByText("Save your recovery codes").waitFor();
  // The user comes back from saving them in another window.
  const poll = bob.waitForResponse(/\/view\//);
  await bob.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await poll;
  await inspect(bob, "sign-in-recovery");
  await press(bob, "I have saved them");
  await bob.getByRole("link", { name: "bob viewer" }).waitFor();
  assert.deepEqual(complaints, []);
});
