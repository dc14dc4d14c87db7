import type { AuditPolicyFile } from '../../../api/audit-policy-file.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { YamlDocument } from '../../../yaml/document.ts'
import { formatPath } from '../../../yaml/path.ts'
import type { StructureProblem } from '../../validation/structure.ts'
import { auditHeaderFinding } from '../validate/header.ts'
import { type FileValidation, validateAuditPolicyFile } from '../validate/validate-file.ts'
import { compileAuditPolicy } from './evaluate.ts'

type Loaded = Omit<AuditPolicyFile, 'problems'>

/**
 * Simulates loading a policy file's first document. Mirrors the order in k8s.io/apiserver/pkg/audit/policy/reader.go:
 * decode, check the version, validate, and require at least one rule. `object` is undefined if the document is not a
 * mapping.
 */
export function loadAuditPolicyDocument(
  document: YamlDocument,
  object: KubernetesObject | undefined,
  version: Minor,
): Loaded {
  const [syntax] = document.problems
  if (syntax) return rejected('decode', [{ path: '', message: `failed decoding: ${syntax.message}` }])
  if (!object)
    return isFileEmpty(document) ? unknownVersion([]) : rejected('decode', [{ path: '', message: NOT_A_MAPPING }])
  const analysis = validateAuditPolicyFile(object, version)
  const warnings = version >= 26 ? strictWarnings(object, analysis) : []
  return decodeRejection(analysis) ?? laterRejection(analysis, warnings) ?? accepted(analysis, warnings, version)
}

/** The first reason why kube-apiserver does not start with a policy, in a few words: "invalid level in rule 2". */
export function describeAuditRejection({ document }: KubernetesObject, analysis: FileValidation): string | undefined {
  // A template's syntax errors may disappear when it is rendered.
  if (document.problems.length > 0) return document.template ? undefined : 'syntax error'
  const { header, structure, errors, policy } = analysis
  if (header) return 'invalid apiVersion or kind'
  const wrong = structure.find(({ type }) => type === 'Decode')
  if (wrong) return `wrong type for ${nameField(formatPath(wrong.path))}`
  if (errors[0]) return `invalid ${nameField(errors[0].path)}`
  return policy.rules.length === 0 && !policy.incomplete ? 'no rules' : undefined
}

/** Turns "rules[2].resources[0].group" into "resources.group in rule 3", because messages count from 1. */
function nameField(path: string): string {
  const [, index, field = ''] = /^(?:rules\[(\d+)\]\.?)?(.*)/.exec(path) ?? []
  return [field.replace(/\[\d+\]/g, ''), index && `rule ${Number(index) + 1}`].filter(Boolean).join(' in ')
}

const NOT_A_MAPPING = "failed decoding: couldn't get version/kind; json parse error"

const isFileEmpty = ({ root }: YamlDocument): boolean =>
  root === undefined || (root.type === 'scalar' && root.value === null)

const rejected = (stage: Loaded['stage'], errors: Loaded['errors'], warnings: string[] = []): Loaded => ({
  ok: false,
  stage,
  errors,
  warnings,
  rules: 0,
})

function unknownVersion(warnings: string[]): Loaded {
  const message = 'unknown group version field audit.k8s.io/__internal, Kind=Policy in policy'
  return rejected('version', [{ path: '', message }], warnings)
}

/**
 * Returns the decoder's error for an unknown apiVersion or kind, or for a value of the wrong type. Without apiVersion,
 * kube-apiserver decodes into the internal type, which ignores `rules`.
 */
function decodeRejection({ header, structure, policy }: FileValidation): Loaded | undefined {
  const headerFinding = header && auditHeaderFinding(header, policy.path, true)
  if (headerFinding?.apiServer?.stage === 'decode') {
    return rejected('decode', [
      { path: '', message: `failed decoding: ${headerFinding.apiServer.message ?? headerFinding.message}` },
    ])
  }
  const typeError = structure.find(({ type }) => type === 'Decode')
  if (!typeError || (headerFinding && typeError.path[0] === 'rules')) return undefined
  return rejected('decode', [{ path: '', message: `failed decoding: wrong type at ${formatPath(typeError.path)}` }])
}

function laterRejection({ header, errors, policy }: FileValidation, warnings: string[]): Loaded | undefined {
  if (header) return unknownVersion(warnings)
  if (errors.length > 0) {
    const lines = new Map(errors.map(({ path, message }) => [`${path}: ${message}`, { path, message }]))
    return rejected('validation', [...lines.values()], warnings)
  }
  if (policy.rules.length > 0) return undefined
  return rejected('empty', [{ path: '', message: 'loaded illegal policy with 0 rules' }], warnings)
}

const accepted = ({ policy }: FileValidation, warnings: string[], version: Minor): Loaded => ({
  ok: true,
  stage: '',
  errors: [],
  warnings,
  rules: policy.rules.length,
  evaluate: compileAuditPolicy(policy, version),
})

/** One warning for all duplicate keys in YAML, one for each in JSON, then one for each unknown field. */
function strictWarnings(object: KubernetesObject, { structure, header }: FileValidation): string[] {
  const duplicates = structure.filter(({ type }) => type === 'DuplicateField')
  const unknown = header
    ? unknownToInternal(object)
    : structure.filter(({ type }) => type === 'UnknownField').map(problemPath)
  return [...duplicateWarnings(object, duplicates), ...unknown.sort().map(path => `unknown field "${path}"`)]
}

const problemPath = ({ path }: StructureProblem): string => formatPath(path)

function duplicateWarnings({ document }: KubernetesObject, duplicates: StructureProblem[]): string[] {
  if (document.format === 'json') return duplicates.map(problem => `duplicate field "${problemPath(problem)}"`)
  if (duplicates.length === 0) return []
  const lines = duplicates.map(problem => `  key "${String(problem.path.at(-1))}" already set in map`)
  return [`yaml: unmarshal errors:\n${lines.join('\n')}`]
}

/**
 * Lists the top-level keys that kube-apiserver reports as unknown if apiVersion is missing. It then decodes into the
 * internal Go struct, whose own fields have no JSON tags and so are capitalized.
 */
function unknownToInternal({ root }: KubernetesObject): string[] {
  const knownKeys = [
    'apiVersion',
    'kind',
    'Rules',
    'OmitStages',
    'OmitManagedFields',
    'name',
    'namespace',
    'labels',
    'annotations',
  ]
  return root.entries.flatMap(({ key }) => (key.type === 'scalar' && !knownKeys.includes(key.text) ? [key.text] : []))
}
