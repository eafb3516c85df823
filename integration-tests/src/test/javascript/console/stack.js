/** The guide's stack, as it is in the repository, with all that it needs from the cluster. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { page } from "../day/browser.js";
import { dialog, eventually, fill, follow, main, press, search, shown, step, visit } from "./operator.js";
import { REGISTRY_PASSWORD, request } from "./world.js";

const GUIDE = fileURLToPath(new URL("../../../../../deploy/examples/guide/", import.meta.url));

/** The guide's nginx does not start without a certificate of its own. No client here trusts it. */
function secrets() {
  const options = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=myapp -keyout -";
  const pem = execFileSync("openssl", options.split(" "), { encoding: "utf8", stdio: "pipe" });
  const [key, certificate] = pem.split(/(?=-----BEGIN CERTIFICATE)/);
  return { db_password: "db-41c9", jwt_secret: "jwt-77b1", ssl_cert: certificate, ssl_key: key };
}

step("the worker gets its labels, and the cluster a login to the registry", async () => {
  await search("node-2");
  for (const label of ["environment=production", "type=database"]) {
    await fill(main, { "New label": label });
    await press("Add");
    await main.getByLabel(`Remove the label ${label}`).waitFor();
  }
  await visit("Registries");
  await fill(main, { Registry: "myregistry.com", User: "muster", "Password or token": REGISTRY_PASSWORD });
  await press("Add the login");
  await main.getByRole("row", { name: /myregistry\.com.*muster/ }).waitFor();
});

step("the guide's stack is deployed unchanged, and answers on its published port", async () => {
  await visit("Stacks");
  await follow("Deploy a stack file…");
  await main.getByLabel("Choose a file…").setInputFiles(`${GUIDE}docker-stack.yml`);
  await fill(main, { "Name of the stack": "myapp" });
  await main.getByLabel("nginx.conf", { exact: true }).setInputFiles(`${GUIDE}nginx.conf`);
  for (const [name, content] of Object.entries(secrets())) {
    await press(`Create ${name}…`);
    await dialog.getByLabel("Content").fill(content);
    await press("Create", dialog);
    await page.getByLabel(`Create ${name}…`).waitFor({ state: "detached" });
  }
  await press("Deploy");
  await shown("/stacks/myapp");
  await eventually(async () =>
    assert.deepEqual(await request("/api/rows", { plain: true }), { status: 200, body: "[]\n" }),
  );
});
