import { createObject } from '../objects/object.ts'
import { objectsByAnalyzer, type SupportedObject } from './supported-objects.ts'

/** Marks the audit policy of a kube-apiserver in mode blocking-strict, which needs the stage RequestReceived. */
export function withStrictMode(found: SupportedObject, all: () => readonly SupportedObject[]): SupportedObject {
  const { analyzer, object } = found
  if (analyzer.id !== 'audit-policy') return found
  const isStrict = objectsByAnalyzer(all()).some(({ analyzer, own }) => analyzer.isStrictFor?.(object.uri, own))
  return isStrict ? { analyzer, object: createObject({ ...object, isStrictlyAudited: true }) } : found
}
