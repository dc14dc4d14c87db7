/**
 * Detects Go code that needs permissions on events.k8s.io. Since controller-runtime v0.23.0,
 * `mgr.GetEventRecorder(name)` writes events to that group. The deprecated `GetEventRecorderFor` writes to the core
 * group, so projects change the call and forget the role.
 */

import type { Span } from '../../../../yaml/tree.ts'
import { blankCommentsAndStrings } from '../markers/go-comments.ts'
import type { Requirement } from './requirement.ts'

const METHOD = 'GetEventRecorder'

export const EVENT_RECORDER = `${METHOD} of controller-runtime`

export const EVENTS_GROUP = 'events.k8s.io'

const createRequirement = (verb: string, consequence: string): Requirement => ({
  rule: { apiGroups: [EVENTS_GROUP], resources: ['events'], verbs: [verb] },
  scope: 'cluster',
  consequence,
  source: 'controller-runtime v0.23.0, pkg/internal/recorder/recorder.go',
})

/** The most important requirement comes first. */
export const RECORDER_REQUIREMENTS: readonly Requirement[] = [
  createRequirement('create', 'All its events are lost.'),
  createRequirement('patch', 'Repeated events are lost.'),
]

/** The method's name in the first call with an argument. Other libraries have a getter of the same name without arguments. */
export function findRecorderCall(goSource: string): Span | undefined {
  const match = /(?<=\.\s{0,80})GetEventRecorder\s*\(\s*[^\s)]/.exec(blankCommentsAndStrings(goSource))
  return match ? { start: match.index, end: match.index + METHOD.length } : undefined
}

const RUNTIME_VERSION =
  /^[ \t]*(?:require[ \t]+)?sigs\.k8s\.io\/controller-runtime[ \t]+v(\d+)\.(\d+)\S*[ \t]*(?:\/\/.*)?\r?$/m

/** Whether a go.mod requires controller-runtime v0.23.0 or later. */
export function hasNewRecorder(goMod: string): boolean {
  const [, major = 0, minor = 0] = RUNTIME_VERSION.exec(goMod) ?? []
  return Number(major) > 0 || Number(minor) >= 23
}
