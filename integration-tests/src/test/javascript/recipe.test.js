/** An empty cluster gets its first application from a recipe, with HTTPS and backups, by the browser alone. */
import assert from "node:assert/strict";
import {
  dialog,
  eventually,
  fill,
  follow,
  inspect,
  main,
  press,
  review,
  search,
  shown,
  step,
  visit,
} from "./console/operator.js";
import { ACME, BACKUP_TARGET, HOST, request } from "./console/world.js";

/** The rows that the application keeps in its database. */
async function rows() {
  const answer = await request("/rows");
  assert.equal(answer.status, 200, answer.body);
  return /** @type {{ body: string }[]} */ (JSON.parse(answer.body)).map((row) => row.body);
}

async function openRecipe() {
  await visit("Stacks");
  await follow("New stack…");
  await follow("Use this recipe…", main.locator("#recipe-app"));
}

async function showPlan() {
  await fill(main, {
    "Name of the stack": "shop",
    "Host name": HOST,
    "Image of the application": "myapi:latest",
    Port: "8000",
  });
  await press("Show the plan");
}

step("the overview leads to the recipes, and those that need three nodes say so", async () => {
  await follow("New stack…");
  const redis = main.locator("#recipe-redis").getByRole("button", { name: /Needs 3 active nodes/ });
  assert.ok(await redis.isDisabled());
  await inspect("recipes");
});

step("the recipe leads to the settings for certificates and backups", async () => {
  await openRecipe();
  await inspect("recipe");
  await follow("Turn on certificates…");
  const certificates = main.locator("#certificates");
  await fill(certificates, { "Email address": "admin@routes.test", "ACME directory": ACME.url });
  await certificates.getByText("Root certificate, external account").click();
  await certificates.getByLabel("Root certificate of the directory").fill(ACME.serverRoot);
  await review(certificates);

  await openRecipe();
  await follow("Set a backup target…");
  const target = main.locator("#backups");
  await target.getByRole("radio", { name: "REST" }).check();
  await target.getByRole("textbox", { name: "Address" }).fill(BACKUP_TARGET);
  await review(target);
  await press("I have saved both", dialog);
});

step("the application answers over HTTPS, and reaches its database with the generated password", async () => {
  await openRecipe();
  await main.locator("#recipe-needs").waitFor({ state: "detached" });
  await showPlan();
  await dialog.getByRole("rowheader", { name: /shop_db_password/ }).waitFor();
  await dialog.getByText("The stack file").click();
  await inspect("recipe-plan");
  await press("Deploy", dialog);
  await dialog.getByText(/^[0-9a-f]{32}$/).waitFor();
  await inspect("recipe-password");
  await follow("Go to the stack", dialog);

  await eventually(rows);
  assert.equal((await request("/rows", { body: "first" })).status, 201);
});

step("the database has a schedule, and is backed up", async () => {
  await search("shop");
  await press("Back up now");
  await press("Back up", dialog);
  await follow("shop_db", main.getByRole("row", { name: /^shop_db on / }));
  await main.getByRole("columnheader", { name: "Made on" }).waitFor();
});

step("a second run with the same name is refused", async () => {
  await openRecipe();
  await showPlan();
  await dialog.getByText("The stack shop exists already").waitFor();
  await inspect("recipe-refusal");
  await press(/^Close/, dialog);
});

step("the editor deploys the stored file without asking for the password", async () => {
  await search("shop");
  await follow("Change and deploy…");
  await press("Show the changes");
  await main.getByText("No object changes.").waitFor();
  await press("Deploy");
  await shown("/stacks/shop");
  assert.deepEqual(await rows(), ["first"]);
});
