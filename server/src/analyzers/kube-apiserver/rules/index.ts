import type { Rule } from '../../contract/rule.ts'
import type { ServerContext } from '../review.ts'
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
