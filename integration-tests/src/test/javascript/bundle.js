/**
 * Bundles CodeMirror for the dashboard, with the licences of its packages. With --check, it only compares the result
 * with the committed files.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { buildSync } from "esbuild";

const here = import.meta.dirname;
const vendor = `${here}/../../../../manager/dashboard/src/main/resources/dashboard/vendor`;

const { outputFiles, metafile } = buildSync({
  stdin: { contents: readFileSync(`${vendor}/codemirror.d.mts`), resolveDir: here },
  absWorkingDir: here,
  preserveSymlinks: true,
  bundle: true,
  minify: true,
  format: "esm",
  metafile: true,
  write: false,
});

const packages = Object.keys(metafile.inputs).flatMap((file) => file.match(/.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []);
const licences = [...new Set(packages)].sort().map((directory) => {
  const { name, version } = JSON.parse(readFileSync(`${here}/${directory}/package.json`, "utf8"));
  return `# ${name} ${version}\n\n${readFileSync(`${here}/${directory}/LICENSE`, "utf8").trim()}\n`;
});

const files = { "codemirror.mjs": outputFiles[0].text, "codemirror.LICENSE": licences.join("\n") };
for (const [name, text] of Object.entries(files)) {
  if (!process.argv.includes("--check")) writeFileSync(`${vendor}/${name}`, text);
  else if (readFileSync(`${vendor}/${name}`, "utf8") !== text) throw new Error(`${name} differs: see VENDOR.md`);
}
