/** A stack like the guide's, with a config file, a secret and a variable, is deployed and changed without a terminal. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { open, page } from "./browser.js";

const FILE = `# Grüße
services:
  web:
    image: nginx:alpine
    init: true
    command: sh -c 'echo got $$(cat /etc/nginx/site.conf) $$(od -An -tx1 /run/secrets/ssl_key) $$GREETING first; exec sleep 1h'
    environment:
      GREETING: \${GREETING}
    configs:
      - source: nginx_config
        target: /etc/nginx/site.conf
    secrets:
      - ssl_key
    deploy:
      update_config: { monitor: 1s }
configs:
  nginx_config:
    file: ./nginx.conf
secrets:
  ssl_key:
    file: ./ssl.key
`;

/**
 * @param {string} label
 * @param {string} name
 * @param {Buffer} buffer
 */
const choose = (label, name, buffer) =>
  page.getByLabel(label, { exact: true }).setInputFiles({ name, mimeType: "application/octet-stream", buffer });

/** @param {string} name */
const heading = (name) => page.getByRole("heading", { name }).waitFor();

/** @param {string} line that the task is to print */
async function deploy(line) {
  await page.getByRole("button", { name: "Deploy", exact: true }).click();
  await page.waitForURL(/stacks\/guide$/);
  assert.equal(await page.evaluate(() => Object.keys(sessionStorage).join()), "");
  await open("/logs?service=guide_web");
  await page.getByText(line).waitFor();
}

test("a stack gets its files and variables by upload, and keeps them for the next change", async () => {
  const file = page.getByLabel("File", { exact: true });
  const greeting = page.getByLabel("GREETING", { exact: true });
  await open("/deploy");
  await choose("Choose a file…", "guide.yml", Buffer.from(`\uFEFF${FILE.replaceAll("\n", "\r\n")}`, "utf16le"));
  await heading("The stack needs ssl.key and nginx.conf.");
  assert.equal(await page.locator("#files [name=file]").inputValue(), FILE);
  await page.getByLabel("Name of the stack").fill("guide");
  await choose("nginx.conf", "site.conf", Buffer.from("listen"));
  await choose("ssl.key", "key", Buffer.from([0, 255, 13, 10]));
  await greeting.fill("hello-there");
  await heading("This creates 4 objects.");

  await page.locator("#nav").getByRole("link", { name: "Stacks" }).click();
  await file.waitFor({ state: "detached" });
  await page.goBack();
  await heading("This creates 4 objects.");
  assert.equal(await greeting.inputValue(), "hello-there");
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /hello-there|AP8NCg/);
  await deploy("got listen 00 ff 0d 0a hello-there first");

  await open("/stacks/guide/deploy");
  await heading("This changes nothing.");
  assert.equal(await greeting.getAttribute("placeholder"), "kept");
  await file.fill("services: {}");
  await page.getByRole("button", { name: "Discard the draft" }).click();
  assert.equal(await page.locator("#files [name=file]").inputValue(), FILE);
  await file.fill(FILE.replace("first", "second"));
  await page.reload();
  await page.getByText("This is a draft.").waitFor();
  await heading("This changes 1 object and restarts 1 task.");
  assert.doesNotMatch(await page.content(), /hello-there/);
  await deploy("got listen 00 ff 0d 0a hello-there second");

  await open("/stacks/guide");
  await page.getByLabel("More actions").click();
  await page.getByRole("button", { name: "Remove…" }).click();
  await page.getByRole("dialog").getByRole("textbox").fill("guide");
  const removal = page.waitForResponse(/remove-stack$/);
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  assert.equal((await removal).status(), 200);
});
