/** A change that puts data at risk is made only after its box is ticked. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { choose } from "../pages.js";
import { open, page } from "./browser.js";

/** @param {string} volume */
function stackFile(volume) {
  return `services:
  db:
    image: busybox
    init: true
    command: sh -c 'date >>/data/rows; exec sleep 1h'
    volumes: ["${volume}:/data"]
volumes:
  ${volume}:
`;
}

/**
 * @param {string} button
 * @param {string} volume
 * @param {RegExp} action
 */
async function acceptAndPress(button, volume, action) {
  const box = page.getByRole("checkbox", { name: `I accept the risk to the data in ${volume}` });
  await box.waitFor();
  assert.ok(await box.evaluate((input) => /** @type {HTMLInputElement} */ (input).validity.valueMissing));
  await box.check();
  const answer = page.waitForResponse(action);
  await page.getByRole("button", { name: button, exact: true }).click();
  assert.equal((await answer).status(), 200);
}

test("another volume and a second writer each need a ticked box", async () => {
  await open("/deploy");
  await page.getByLabel("Name of the stack").fill("risk");
  await page.getByLabel("File", { exact: true }).fill(stackFile("rows"));
  await page.getByRole("heading", { name: /This (creates|changes) \d objects/ }).waitFor();
  await page.getByRole("button", { name: "Deploy", exact: true }).click();
  await page.waitForURL(/stacks\/risk$/);
  await open("/services/risk_db");
  await page.getByText("risk_db is healthy.").waitFor();

  await open("/stacks/risk/deploy");
  await page.getByLabel("File", { exact: true }).fill(stackFile("rwos"));
  await acceptAndPress("Deploy", "risk_rows", /do\/deploy$/);
  await page.waitForURL(/stacks\/risk$/);
  await open("/services/risk_db");
  await page.getByText("risk_db is healthy.").waitFor();

  await choose(page, "Scale…");
  await page.getByRole("dialog").getByRole("spinbutton").fill("2");
  await acceptAndPress("Scale", "risk_rwos", /do\/scale$/);

  await open("/stacks/risk");
  await choose(page, "Remove…");
  await page.getByRole("dialog").getByRole("textbox").fill("risk");
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  await page.waitForURL(/stacks$/);
});
