/** A release that answers with errors gets only as far as its canary. */
import assert from "node:assert/strict";
import {
  eventually,
  follow,
  group,
  inspect,
  main,
  press,
  save,
  search,
  settingsOf,
  shown,
  step,
  visit,
} from "./operator.js";
import { messages, request, rows } from "./world.js";

const file = main.getByLabel("File", { exact: true });
const text = () => main.locator("#files [name=file]").inputValue();

step("the api gets canaries, and the stack's file has all changes of the forms", async () => {
  await settingsOf("myapp_api");
  const release = await group("release");
  await release.getByRole("radio", { name: "Canary" }).check();
  await release.locator('[name="muster.canary.traffic"]').fill("80");
  await save("/services/myapp_api");

  await search("myapp");
  assert.equal(await main.locator("#unsaved").count(), 0);
  await follow("Change and deploy…");
  assert.match(await text(), /muster\.canary: .*traffic=80%/);
  assert.match(await text(), /muster\.backup: /);
  await main.getByRole("heading", { name: "This changes nothing." }).waitFor();
});

step("a canary that answers with errors is rolled back, and the receiver is told", async () => {
  // The api then passes its health check, and answers each request for rows with 503.
  const changed = (await text()).replace("api:v2.0", "api:v2.0\n    environment: { DB_HOST: nowhere }");
  // `fill` would replace only those lines of a long file that the editor has drawn.
  await file.press("Control+a");
  await file.page().keyboard.insertText(changed);
  assert.equal(await text(), changed);
  await main.getByRole("heading", { name: /^This changes 1 object/ }).waitFor();
  await press("Deploy");
  await shown("/stacks/myapp");
  await follow("Review the canary");
  await main.locator("#canary").waitFor();
  await inspect("canary");

  await eventually(async () => assert.match((await request("/api/rows")).body, /^database nowhere/));
  // The third error decides the trial. Its errors end with the rollback.
  await eventually(async () => {
    const answers = await Promise.all(Array.from({ length: 10 }, () => request("/api/rows")));
    assert.match(messages.join("\n"), /myapp_api was rolled back: the canaries failed/);
    assert.deepEqual(
      answers.filter((answer) => answer.status !== 200),
      [],
    );
  });
  assert.deepEqual(await rows(), ["through nginx", "before the backup", "after the backup"]);
});

step("the overview and the stack's page tell of the rollback", async () => {
  await visit("Overview");
  await main.getByRole("heading", { name: "myapp has a deploy that was rolled back", level: 3 }).waitFor();
  await search("myapp");
  await main.getByRole("row", { name: /^#6 .*DB_HOST.*Rolled back.*the canaries failed (\d+) of \1 / }).waitFor();
  await inspect("rolled-back");
});
