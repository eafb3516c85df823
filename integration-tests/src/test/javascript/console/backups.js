/** The stack's page leads to a backup target, a schedule and the first backup. */
import { dialog, everyDayAt, follow, main, press, review, save, search, step } from "./operator.js";
import { BACKUP_TARGET, write } from "./world.js";

step("the cluster gets a backup target, and shows its passwords once", async () => {
  await search("myapp");
  await follow("Set a backup target");
  const target = main.locator("#backups");
  await target.getByRole("radio", { name: "REST" }).check();
  await target.getByRole("textbox", { name: "Address" }).fill(BACKUP_TARGET);
  await review(target);
  await dialog.getByText(/Volumes password: \S+/).waitFor();
  await press("I have saved both", dialog);
});

step("the database gets a schedule, and a first backup", async () => {
  await search("myapp");
  await follow("Back up regularly");
  // Twelve hours from now, so that it never adds a backup to this test.
  const time = `${String((new Date().getUTCHours() + 12) % 24).padStart(2, "0")}:00`;
  await everyDayAt(main, time);
  await save("/volumes/myapp_db_data");
  await main.getByText(`Backup schedule: Every day at ${time}`).waitFor();

  await write("before the backup");
  await search("myapp");
  await press("Back up now");
  await press("Back up", dialog);
  await search("myapp_db_data");
  await main.getByRole("columnheader", { name: "Made on" }).waitFor();
  await write("after the backup");
});
