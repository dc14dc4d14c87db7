import type { StreamDocument } from '../document.ts'
import { cutDocuments } from './cut.ts'
import { parseDocument } from './parse-document.ts'

/**
 * The first document of a text, read literally, including template parts. If the first character that is not white
 * space is "{", the text must be JSON, as in k8s.io/apimachinery's yaml.go. A byte order mark is not white space there.
 */
export function parseFirstDocument(text: string): StreamDocument {
  const json = /[\S\ufeff]/.exec(text)?.[0] === '{'
  const [first] = cutDocuments(text)
  const document = json ? parseDocument(text, { format: 'json' }) : parseDocument(text.slice(0, first?.end))
  return { document, index: 0, offset: 0, line: 0 }
}
