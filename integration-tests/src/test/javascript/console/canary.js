/** A release that answers with errors gets only as far as its canary. */
import assert from "node:assert/strict";
import { withAWrongDatabase, withTheFormsChanges } from "./file.js";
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

step("the api gets canaries, and the stack's file catches up with the forms", async () => {
  await settingsOf("myapp_api");
  const release = await group("release");
  await release.getByRole("radio", { name: "Canary" }).check();
  await release.locator('[name="muster.canary.traffic"]').fill("80");
  await save("/services/myapp_api");

  await search("myapp");
  await main.getByText("Changed manually since the last deploy").waitFor();
  await follow("Change and deploy…");
  await file.fill(withTheFormsChanges(await main.locator("#files [name=file]").inputValue()));
  await main.getByRole("heading", { name: "This changes nothing." }).waitFor();
});

step("a canary that answers with errors is rolled back, and the receiver is told", async () => {
  await file.fill(withAWrongDatabase(await main.locator("#files [name=file]").inputValue()));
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
  await main.getByRole("row", { name: /^#2 .*DB_HOST.*Rolled back.*the canaries failed (\d+) of \1 / }).waitFor();
  await inspect("rolled-back");
});
