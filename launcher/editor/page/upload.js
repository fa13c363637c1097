/** Sends files to the server in pieces. Each piece is sent when the previous piece has arrived. */

/** @import {Answer} from "./types.js" */

const PIECE_BYTES = 1_000_000;

/**
 * @param {File[]} files
 * @param {(request: object) => Promise<Answer>} send
 * @param {"open" | "add"} what is done with the plan
 * @returns {Promise<Answer>} the first refusal, or the answer to opening the plan
 */
export async function upload(files, send, what) {
  const begun = await send({ kind: "upload", files: files.map(({ name, size }) => [name, size]) });
  if (!begun.accepted) return begun;
  for (const [index, file] of files.entries()) {
    for (let from = 0; from < file.size; from += PIECE_BYTES) {
      const content = await inBase64(file.slice(from, from + PIECE_BYTES));
      if (content === null) {
        return { ...begun, accepted: false, text: `The browser cannot read ${file.name}. Drop files, not folders.` };
      }
      const answer = await send({ kind: "piece", file: index, content });
      if (!answer.accepted) return answer;
    }
  }
  return send({ kind: "do", what });
}

/** @param {Blob} piece @returns {Promise<string | null>} */
function inBase64(piece) {
  return new Promise((resolve) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(",")[1]);
    reader.onerror = () => resolve(null);
    reader.readAsDataURL(piece);
  });
}
