/** A nightly job reads the shop's rows. */
import assert from "node:assert/strict";
import { dialog, everyDayAt, fill, follow, group, inspect, main, press, save, step, visit } from "./operator.js";

step("a nightly job shows its next three times, and the output of a run", async () => {
  await visit("Services");
  await follow("Create a service");
  const container = await group("image");
  await fill(container, { Name: "report", Image: "busybox", Command: "true && wget -qO- http://api:8000/rows" });
  await container.getByText("the && needs a shell").waitFor();
  await press("Run in a shell", container);
  await container.getByLabel("Mode").selectOption("replicated-job");
  const networks = await group("networks");
  await press("Add a network", networks);
  await networks.getByRole("combobox").selectOption("myapp_frontend");
  const schedule = await group("schedule");
  await everyDayAt(schedule, "04:15");
  await fill(schedule, { "Time zone": "Europe/Berlin" });
  await schedule.getByText("Next three times, in Europe/Berlin").waitFor();
  const times = await schedule.getByRole("listitem").allTextContents();
  assert.equal(new Set(times.map((time) => /^(.*), 04:15 /.exec(time)?.[1] ?? assert.fail(time))).size, 3);
  await save("/services/report");

  await press("Run now…");
  await press("Run now", dialog);
  await main.locator("#runs").waitFor();
  await inspect("job");
  await follow("View logs", main.locator("#runs"));
  await main.getByText('"body": "after the backup"').first().waitFor();
});
