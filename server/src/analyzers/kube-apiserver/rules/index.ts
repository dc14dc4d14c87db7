import type { Minor } from '../../../kubernetes/version.ts'
import type { Finding } from '../../contract/finding.ts'
import { createRuleMemo, type Rule } from '../../contract/rule.ts'
import type { ServerContext } from '../model/review.ts'
import batchWithoutWait from './batch-without-wait.ts'
import fileNotMounted from './file-not-mounted.ts'
import invalid from './invalid.ts'
import invalidManifest from './invalid-manifest.ts'
import logNotKept from './log-not-kept.ts'
import logRotation from './log-rotation.ts'
import nothingLogged from './nothing-logged.ts'
import { withFatalErrors } from './start-error.ts'
import webhookConfig from './webhook-config.ts'
import withoutEffect from './without-effect.ts'

export const rules: readonly Rule<ServerContext>[] = [
  invalid,
  invalidManifest,
  withFatalErrors(fileNotMounted),
  withFatalErrors(logNotKept),
  nothingLogged,
  logRotation,
  batchWithoutWait,
  withFatalErrors(webhookConfig),
  withoutEffect,
]

/** Finds the mistakes that keep kube-apiserver from starting. Every error of these rules is one. */
export function findStartErrors(context: ServerContext, version: Minor): Finding[] {
  const memo = createRuleMemo(context, version)
  return rules.flatMap(rule => rule.run(context, version, memo)).filter(({ severity }) => severity === 'error')
}
