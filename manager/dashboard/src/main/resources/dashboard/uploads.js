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

/** Byte-order marks. That of UTF-32LE begins like that of UTF-16LE, so it comes first. */
const MARKS = {
  'utf-32le': [0xff, 0xfe, 0, 0],
  'utf-32be': [0, 0, 0xfe, 0xff],
  'utf-16le': [0xff, 0xfe],
  'utf-16be': [0xfe, 0xff],
};

/**
 * The text of a stack file, by the rules of FileText.java: it is in UTF-8, unless a byte-order mark says otherwise.
 * Throws an error with the line if the file is in another encoding.
 * @param {File} file
 */
export async function stackText(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = Object.entries(MARKS).find(([, mark]) => mark.every((byte, at) => bytes[at] === byte))?.[0] ?? 'utf-8';
  const text = encoding.startsWith('utf-32') ? utf32(bytes, encoding) : new TextDecoder(encoding).decode(bytes);
  // Decoders put U+FFFD in the place of invalid bytes.
  const invalid = text.search(/[\0\uFFFD]/);
  if (invalid < 0) return text;
  const line = text.slice(0, invalid).split(/\r\n?|\n/).length;
  throw new Error(`Line ${line} of ${file.name} is not ${encoding.toUpperCase()} text. Save the file as UTF-8.`);
}

/**
 * Browsers have no decoder for UTF-32.
 * @param {Uint8Array} bytes with a byte-order mark
 * @param {string} encoding
 */
function utf32(bytes, encoding) {
  const view = new DataView(bytes.buffer);
  let text = '';
  for (let at = 4; at < bytes.length; at += 4) {
    const point = at + 4 <= bytes.length ? view.getUint32(at, encoding === 'utf-32le') : 0xfffd;
    text += String.fromCodePoint(point > 0x10ffff ? 0xfffd : point);
  }
  return text;
}
