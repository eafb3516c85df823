/** The database goes back to its backup. */
import assert from "node:assert/strict";
import { dialog, eventually, fill, press, search, step } from "./operator.js";
import { rows, write } from "./world.js";

step("a restore brings back the rows of the backup, and no later ones", async () => {
  await search("myapp_db_data");
  await press("Restore this…");
  await fill(dialog, { "Type the volume's name": "myapp_db_data" });
  await press("Replace the data", dialog);
  await eventually(async () => assert.deepEqual(await rows(), ["through nginx", "before the backup"]));
  await write("after the restore");
});
