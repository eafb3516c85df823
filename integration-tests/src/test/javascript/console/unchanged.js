/** A form that is sent as it was shown changes nothing. */
import assert from "node:assert/strict";
import { page } from "../day/browser.js";
import { follow, group, main, plan, press, search, settingsOf, step, visit } from "./operator.js";

/**
 * Opens every group of a service's or volume's form, and makes the browser and the manager compare it with what is
 * stored.
 * @param {string} label of a field in which a space at the end means nothing
 */
async function hasNothingToSave(label) {
  for (const closed of await main.locator(".group:not([open]) > summary").elementHandles()) await closed.click();
  const field = main.getByLabel(label, { exact: true }).first();
  const value = await field.inputValue();
  await field.fill(`${value} `);
  await field.press("Enter");
  await plan.getByText("This changes nothing").waitFor();
  assert.ok(await plan.locator("[data-save]").isDisabled());
  await field.fill(value);
  await plan.locator("footer").waitFor({ state: "hidden" });
  assert.equal(await main.locator(".changed, .removed").count(), 0);
}

step("the forms of the services and the volume have nothing to save", async () => {
  for (const service of ["myapp_web", "myapp_api", "myapp_database", "report"]) {
    await settingsOf(service);
    await hasNothingToSave("Image");
  }
  await search("myapp_db_data");
  await follow("Change…");
  await main.getByLabel("Repeat").selectOption("Cron expression");
  await hasNothingToSave("Cron expression");
});

step("an edit of the cluster's settings is still there after a visit to another page", async () => {
  await visit("Settings");
  const email = (await group("certificates")).getByLabel("Email address", { exact: true });
  const stored = await email.inputValue();
  await email.fill("other@routes.test");
  await visit("Services");
  await visit("Settings");
  assert.equal(await email.inputValue(), "other@routes.test");
  await email.fill(stored);
});

step("the forms of the cluster's settings change nothing", async () => {
  await visit("Settings");
  for (const id of ["certificates", "routes", "backups", "notifications", "general"]) {
    const sent = page.waitForResponse(/\/do\//);
    await press(/^Review /, await group(id));
    assert.match(await (await sent).text(), /"This changes nothing\."/, id);
  }
  assert.equal(await main.getByRole("button", { name: /^Review / }).count(), 5, "a form is missing in this test");
});
