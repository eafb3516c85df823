/** The dialog that creates a floating address. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { open, page } from "./browser.js";

test("the dialog of a floating address begins at its name, and its command has every field", async () => {
  await open("/routes");
  await page.getByRole("button", { name: "Create an address…" }).click();
  await page.keyboard.type("edge");
  const dialog = page.getByRole("dialog");
  assert.equal(await dialog.locator("code").innerText(), "muster address create edge");
  await dialog.getByLabel("A free IPv4 address").fill("192.0.2.100, 2001:db8::100");
  await dialog.getByLabel("Constraint").fill("node.labels.edge != no");
  await dialog.getByLabel("Hook").fill("/bin/assign");
  assert.equal(
    await dialog.locator("code").innerText(),
    "muster address create edge 192.0.2.100 2001:db8::100 --constraint 'node.labels.edge != no' --hook /bin/assign",
  );
});
