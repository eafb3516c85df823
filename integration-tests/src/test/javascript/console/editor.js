/** The editor for stack files, by keyboard. Nothing is deployed. */
import assert from "node:assert/strict";
import { page } from "../day/browser.js";
import { eventually, fill, follow, inspect, main, press, step, visit } from "./operator.js";

const file = main.getByLabel("File", { exact: true });
const text = () => main.locator("#files [name=file]").inputValue();
const offered = () => main.getByRole("option").allTextContents();

/**
 * Types the start of a key, and chooses the key from the list.
 * @param {string} start
 * @param {string} key
 */
async function complete(start, key) {
  await page.keyboard.type(start);
  await main.getByRole("option", { name: key, exact: true }).click();
}

step("the editor is loaded only on its page, and completes keys and labels", async () => {
  const loads = () => page.evaluate(() => performance.getEntries().filter((one) => /codemirror/.test(one.name)).length);
  await visit("Stacks");
  assert.equal(await loads(), 0);
  await follow("Deploy a stack file…");
  await fill(main, { "Name of the stack": "typed" });
  await file.focus();
  assert.equal(await loads(), 1);

  await complete("ser", "services");
  await page.keyboard.type("web:\n");
  await complete("ima", "image");
  // Outside the editor, "gs", "/" and "?" are shortcuts.
  await page.keyboard.type('"logs/app" # why?\n');
  await complete("depl", "deploy");
  await complete("repl", "replicas");
  await page.keyboard.type("2\n");
  await complete("lab", "labels");
  await page.keyboard.type("muster.rou");
  await main.getByText(/Example: /).waitFor();
  assert.deepEqual(await offered(), ["muster.route"]);
  await complete("", "muster.route");
  assert.equal(
    await text(),
    'services:\n  web:\n    image: "logs/app" # why?\n    deploy:\n      replicas: 2\n      labels:\n        muster.route: ',
  );
});

step("keys, strings, numbers and comments have their own colours", async () => {
  const colours = new Set();
  for (const word of ["image", '"logs/app"', "2", "# why?"]) {
    colours.add(await file.getByText(word, { exact: true }).evaluate((token) => getComputedStyle(token).color));
  }
  assert.equal(colours.size, 4);
});

step("completions depend on the place, and Tab leaves the editor", async () => {
  await file.fill("volumes:\n  data:\n    labels:\n    - ");
  await complete("muster.stan", "muster.standby");
  assert.match(await text(), /- muster\.standby=$/);
  await file.fill("services:\n  web:\n    ports:\n      - target: 80\n        ");
  await page.keyboard.type("p");
  await eventually(async () => assert.deepEqual(await offered(), ["prefer", "protocol", "published"]));
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  await main.locator("[data-add-file]:focus").waitFor();
});

step("an error is shown at its line, until it is corrected", async () => {
  const marked = file.locator(".bad");
  await file.fill("services:\n  web:\n    imag: busybox\n    init: true\n");
  await marked.waitFor();
  assert.match((await marked.textContent()) ?? "", /^ {4}imag: busybox.*imag/);
  const number = await main.locator(".cm-lineNumbers").getByText("3", { exact: true }).boundingBox();
  assert.equal(Math.round(number?.y ?? 0), Math.round((await marked.boundingBox())?.y ?? -1));
  await inspect("editor-error");
  await press("Go to the line");
  await page.keyboard.press("Home");
  for (const _ of "imag") await page.keyboard.press("ArrowRight");
  await page.keyboard.type("e");
  await marked.waitFor({ state: "detached" });
  assert.equal(await text(), "services:\n  web:\n    image: busybox\n    init: true\n");
  await press("Discard the draft");
  assert.equal(await text(), "");
});
