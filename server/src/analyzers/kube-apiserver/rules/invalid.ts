import { findNearestWord } from '../../../kubernetes/nearest.ts'
import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { AUDIT_FLAGS, type FlagType, findFlagDefinition } from '../model/flags.ts'
import type { ServerContext } from '../model/review.ts'
import { findRemovedGates, validateAuditFlags } from '../validate/validate.ts'
import { apiServerExample, LOG_FLAG, POLICY_FLAG } from './examples.ts'

export default defineRule<ServerContext>()({
  id: 'apiserver-flags/invalid',
  severity: 'error',
  docs: {
    finds: 'An invalid audit flag or a stray argument that keeps kube-apiserver from starting.',
    why: 'kube-apiserver exits at startup if a flag is unknown or has an invalid value. If the control plane has only one node, the Kubernetes API is then unavailable until someone corrects the file on that node.',
    exceptions: [
      'The flag is not related to auditing. Whichrule checks only the audit flags.',
      'The value has the right type, and the flag belongs to an audit backend that is not enabled. For example, kube-apiserver does not validate --audit-log-mode unless --audit-log-path is set.',
    ],
    bad: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG, 'audit-log-mode: async'] }),
    good: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG, 'audit-log-mode: batch'] }),
  },
  messages: {
    unknown: 'kube-apiserver does not start: it has no flag --{name}.',
    misspelt: 'kube-apiserver does not start: it has no flag --{name}. Did you mean --{suggestion}?',
    'one-dash': 'kube-apiserver does not start: a flag needs two dashes. Use --{name}.',
    dashes:
      'kube-apiserver does not start: --{name} gets too many dashes. In extraArgs, write the name without dashes.',
    'no-value': 'kube-apiserver does not start: --{name} has no value.',
    value: 'kube-apiserver does not start: --{name} must be {type}, and "{text}" is not.',
    word: 'kube-apiserver does not start: "{text}" is not a flag. Write each flag as one word, --name=value.',
    gate: 'kube-apiserver does not start: the feature gate {text} no longer exists. Remove it.',
    invalid: 'kube-apiserver does not start: --{name} {problem}.',
  },
  check({ flags, server }, { version, report }) {
    const rejected = (error: string, stage: 'decode' | 'validation') => ({
      apiServer: { type: 'Invalid', path: '', stage, message: error, fatal: true } as const,
    })
    for (const { name, path, text, fault, error } of flags.bad) {
      const suggestion = fault === 'unknown' ? findNearestWord(name, Object.keys(AUDIT_FLAGS)) : undefined
      const type = TYPES[findFlagDefinition(name)?.type ?? 'string']
      const message = suggestion === undefined ? fault : 'misspelt'
      report(message, atEntry(path), { name, text, type, suggestion: suggestion ?? '' }, rejected(error, 'decode'))
    }
    for (const [text, path] of findRemovedGates(flags, version))
      report('gate', atEntry(path), { text }, rejected(`unrecognized feature gate: ${text}`, 'validation'))
    if (flags.bad.length > 0) return
    for (const { flag, problem, error } of validateAuditFlags(flags.given, version)) {
      const at = atEntry(flags.given.get(flag)?.path ?? server.path)
      report('invalid', at, { name: flag, problem }, rejected(error, 'validation'))
    }
  },
})

const TYPES: Readonly<Record<FlagType, string>> = {
  string: 'a text',
  int: 'a whole number',
  float: 'a number',
  bool: 'true or false',
  duration: 'a duration with its unit, such as 30s',
}
