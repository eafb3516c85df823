/** A private image runs as soon as the cluster has a login. REGISTRY_PASSWORD_FILE has the password of the user muster. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { open, page } from "./browser.js";

const FILE = `services:
  app:
    image: myregistry.com/library/nginx:alpine
    init: true
    command: sh -c 'echo pulled with a login; exec sleep 1h'
    deploy:
      restart_policy: { delay: 1s }
`;

/**
 * @param {string} name to type in the dialog
 * @param {RegExp} action
 */
async function confirmRemoval(name, action) {
  await page.getByRole("dialog").getByRole("textbox").fill(name);
  const removal = page.waitForResponse(action);
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  assert.equal((await removal).status(), 200);
}

test("a private image is refused until a login is added", async () => {
  const password = readFileSync(process.env.REGISTRY_PASSWORD_FILE ?? "", "utf8").trim();
  await open("/deploy");
  await page.getByLabel("Name of the stack").fill("private");
  await page.getByLabel("File", { exact: true }).fill(FILE);
  await page.getByRole("heading", { name: /This (creates|changes) \d objects/ }).waitFor();
  await page.getByRole("button", { name: "Deploy", exact: true }).click();
  await page.waitForURL(/stacks\/private$/);

  await open("/services/private_app");
  await page.locator('a[href="/registries?registry=myregistry.com"]').first().click();
  await page.getByLabel("User", { exact: true }).fill("muster");
  await page.getByLabel("Password or token").fill("mistyped");
  await page.getByRole("button", { name: "Add the login" }).click();
  await page.getByText("wrong username or password").waitFor();
  await page.getByLabel("Password or token").fill(password);
  await page.getByLabel("Password or token").press("Enter");
  await page.getByRole("row", { name: /myregistry\.com.*muster.*private_app.*accepted/ }).waitFor();
  await page.getByLabel("Password or token").waitFor({ state: "detached" });
  assert.ok(!(await page.content()).includes(password));

  await open("/logs?service=private_app");
  await page.getByText("pulled with a login").waitFor();

  await open("/registries");
  await page.getByRole("button", { name: "Remove…" }).click();
  await page.getByRole("dialog").getByText("private_app").waitFor();
  await confirmRemoval("myregistry.com", /remove-registry-login$/);
  await page.getByText("The cluster has no login to a registry.").first().waitFor();

  await open("/stacks/private");
  await page.getByLabel("More actions").click();
  await page.getByRole("button", { name: "Remove…" }).click();
  await confirmRemoval("private", /remove-stack$/);
});
