// Reads the files that the user chooses in the stack editor.
// @ts-check

/** Of all named files together, and of each stack file. */
export const MAX_BYTES = 5 * 1024 * 1024;

/** @param {File} file */
export async function base64(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  let text = '';
  for (let at = 0; at < bytes.length; at += 8192) text += String.fromCharCode(...bytes.subarray(at, at + 8192));
  return btoa(text);
}

/**
 * The text of a stack file. As in YAML 1.2 (chapter 5.2), a byte-order mark or the zeros around the first character
 * tell UTF-8, UTF-16 and UTF-32 apart. Throws if the file is in none of them.
 * @param {File} file
 */
export async function stackText(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const [a, b, c, d] = bytes;
  const big = a === 0 || (a === 0xfe && b === 0xff);
  const little = !big && (b === 0 || (a === 0xff && b === 0xfe));
  if ((big && b === 0) || (little && c === 0 && d === 0)) {
    const view = new DataView(bytes.buffer);
    let text = '';
    for (let at = 0; at < bytes.length; at += 4) text += String.fromCodePoint(view.getUint32(at, little));
    return text.replace(/^\uFEFF/, '');
  }
  return new TextDecoder(big ? 'utf-16be' : little ? 'utf-16le' : 'utf-8', { fatal: true }).decode(bytes);
}
