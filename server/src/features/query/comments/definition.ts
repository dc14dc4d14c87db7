import type { StepDraft } from '../../../analyzers/contract/explanation.ts'
import type { ObjectPlace } from '../../../analyzers/contract/reference.ts'
import { runSync } from '../../../base/task.ts'
import { findWrittenPlace, type KubernetesObject } from '../../../objects/object.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { supportedObjects } from '../../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import { type AnswerSummary, createCommentAnswerer, summarizeAnswers } from './answer.ts'
import { findRequestComments } from './read.ts'

/**
 * Implements Go to Definition for a request comment. Returns the matching rules or, for a denied connection, the
 * policies that deny it.
 */
export function findAnsweringPlaces(
  uri: string,
  document: StreamDocument,
  line: number,
  options: FeatureOptions,
): ObjectPlace[] {
  const supported = supportedObjects(uri, document)
  return findRequestComments(uri, document, supported).flatMap(({ comments, objects, host }) => {
    const comment = comments.find(({ request }) => host.toRange(request).start.line === line)
    const answer = comment && runSync(createCommentAnswerer(objects, { uri, document }, options)(comment.request.text))
    if (!answer || 'problem' in answer) return []
    return summarizeAnswers(answer).flatMap(findDecidingPlaces)
  })
}

/** Returns the matching rules or, for a denial, the policies that deny it or the rules that do not allow it. */
function findDecidingPlaces({ word, explanation: { kind, object, trace } }: AnswerSummary): ObjectPlace[] {
  if (word !== 'denied') return placesOf(trace(), object, 'rule', 'match')
  return placesOf(trace(), object, kind === 'network-policy' ? 'policy' : 'rule', 'no-match')
}

const isRule = ({ at }: Pick<StepDraft, 'at'>): boolean =>
  at.path.some(key => key === 'rules' || key === 'ingress' || key === 'egress')

/** Returns the source locations of the innermost trace steps with `role`, descending only into steps with `result`. */
const placesOf = (
  steps: readonly StepDraft[],
  parentObject: KubernetesObject,
  role: StepDraft['role'],
  result: StepDraft['result'],
): ObjectPlace[] =>
  steps
    .filter(step => step.result === result)
    .flatMap(({ object = parentObject, steps: childSteps = [], ...step }) => {
      const childPlaces = placesOf(childSteps, object, role, result)
      return childPlaces.length === 0 && step.role === role && (role === 'policy' || isRule(step))
        ? [findWrittenPlace(object, step.at)]
        : childPlaces
    })
