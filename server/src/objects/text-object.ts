import type { StreamDocument } from '../yaml/document.ts'
import { rangeOfSpan } from '../yaml/lines.ts'
import { createKubernetesObject, type KubernetesObject } from './object.ts'

/**
 * Creates an empty stand-in object for a whole document, to which findings about comments and syntax errors can be
 * attached.
 */
export const createTextObject = (uri: string, document: StreamDocument): KubernetesObject =>
  createKubernetesObject({
    uri,
    index: document.index,
    outer: document.document,
    document: document.document,
    root: { type: 'mapping', flow: false, entries: [], open: true, start: 0, end: 0 },
    path: [],
    outerPath: [],
    apiVersion: undefined,
    kind: undefined,
    toRange: span => rangeOfSpan(document, span),
  })
