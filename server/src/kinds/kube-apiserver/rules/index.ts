import type { Rule } from '../../rule.ts'
import type { ServerReview } from '../review.ts'
import blocksRequests from './blocks-requests.ts'
import fileNotMounted from './file-not-mounted.ts'
import invalid from './invalid.ts'
import kubeadmArguments from './kubeadm-arguments.ts'
import logFillsDisk from './log-fills-disk.ts'
import logKeptBriefly from './log-kept-briefly.ts'
import logNotKept from './log-not-kept.ts'
import nothingLogged from './nothing-logged.ts'
import sameMountPath from './same-mount-path.ts'
import webhookConfig from './webhook-config.ts'
import withoutEffect from './without-effect.ts'

export const rules: readonly Rule<ServerReview>[] = [
  invalid,
  kubeadmArguments,
  fileNotMounted,
  logNotKept,
  nothingLogged,
  sameMountPath,
  logFillsDisk,
  logKeptBriefly,
  blocksRequests,
  webhookConfig,
  withoutEffect,
]
