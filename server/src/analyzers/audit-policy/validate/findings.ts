import type { KubernetesObject } from '../../../objects/object.ts'
import type { Change } from '../../../yaml/change.ts'
import { deref, type Fields, fieldsOf } from '../../../yaml/fields.ts'
import { createNodeLocator } from '../../../yaml/locate.ts'
import { atKey, formatPath } from '../../../yaml/path.ts'
import { type Finding, MAX_FINDINGS } from '../../contract/finding.ts'
import { wrongTypeFinding } from '../../validation/decode-finding.ts'
import { duplicateKeyFinding } from '../../validation/duplicate-finding.ts'
import type { StructureProblem } from '../../validation/structure.ts'
import type { AuditPolicy } from '../model/model.ts'
import { policyFields } from '../model/schema.ts'
import { droppedFieldFinding } from './dropped-field.ts'
import { auditHeaderFinding, emptyPolicyFinding, missingKindFinding } from './header.ts'
import { invalidLevelFixes } from './level-fixes.ts'
import { auditErrorToFinding } from './rejections.ts'
import type { FileValidation } from './validate-file.ts'

/** The problems that kube-apiserver has with a policy, one finding for each cause. */
export function auditPolicyFindings(object: KubernetesObject, analysis: FileValidation): Finding[] {
  const { policy, header, kindGiven, rulesGiven, structure, errors } = analysis
  const hasNoRules = policy.rules.length === 0 && !policy.incomplete
  const wrongTypePaths = new Set<string>()
  for (const { type, path } of structure)
    if (type === 'Decode') wrongTypePaths.add(formatPath([...object.path, ...path]))
  const rootFields = fieldsOf(object.root)
  const fieldFindings = [
    ...structure.slice(0, MAX_FINDINGS).map(problem => structureFinding(object, policy, rootFields, problem)),
    ...errors
      .filter(({ at }) => wrongTypePaths.size === 0 || !wrongTypePaths.has(formatPath(at.path)))
      .slice(0, MAX_FINDINGS)
      .map(auditErrorToFinding),
  ]
  return [
    ...(header ? [auditHeaderFinding(header, object.path, kindGiven)] : []),
    ...dropFindingsOnBrokenLines(object, fieldFindings),
    ...(hasNoRules ? [emptyPolicyFinding(object.path, rulesGiven)] : []),
    ...(policy.kindLeftOut && !policy.incomplete ? [missingKindFinding(object.path)] : []),
  ]
}

function structureFinding(
  object: KubernetesObject,
  policy: AuditPolicy,
  rootFields: Fields,
  problem: StructureProblem,
): Finding {
  switch (problem.type) {
    case 'Decode': {
      const finding = wrongTypeFinding(object, problem, 'file')
      const isLevel = problem.path.length === 3 && problem.path[0] === 'rules' && problem.path[2] === 'level'
      // Quotes would not help: the text is not a level.
      return isLevel ? { ...finding, fixes: invalidLevelFixes(problem.node, finding.at.path) } : finding
    }
    case 'UnknownField':
      return (
        (problem.path.length === 1 && wrappedRules(policy, rootFields, String(problem.path[0]))) ||
        droppedFieldFinding(object.root, policy, problem.path)
      )
    case 'DuplicateField':
      return duplicateKeyFinding(object, problem, { fatal: false })
  }
}

/** Drops findings on lines with a syntax error, where the parsed values are unreliable. */
function dropFindingsOnBrokenLines({ document, toRange }: KubernetesObject, findings: Finding[]): Finding[] {
  if (document.problems.length === 0) return findings
  const broken = new Set(document.problems.map(problem => toRange(problem).start.line))
  const locator = createNodeLocator(document.root)
  return findings.filter(({ at }) => !broken.has(toRange(locator.spanOf(at)).start.line))
}

/**
 * Reports rules that are nested under an unknown key, as in `spec: {rules: [...]}`. Returns undefined for any other
 * unknown key.
 */
function wrappedRules({ path, rules }: AuditPolicy, rootFields: Fields, key: string): Finding | undefined {
  const wrapper = deref(rootFields.get(key)?.value)
  if (wrapper?.type !== 'mapping' || rules.length > 0) return undefined
  const fields = fieldsOf(wrapper)
  if (fields.get('rules') === undefined) return undefined
  const at = [...path, key]
  const isMovable = fields.all.every(
    field => Object.hasOwn(policyFields, field.key) && !field.merged && !rootFields.get(field.key),
  )
  const moves = fields.all.map((field): Change => ({ op: 'moveEntry', path: [...at, field.key], to: path }))
  return {
    rule: 'apiserver/unknown-field',
    severity: 'error',
    message: `kube-apiserver ignores "${key}" and all rules in it. Move "rules" to the top level.`,
    at: atKey(at),
    apiServer: { type: 'UnknownField', path: key, stage: 'strict', message: `unknown field "${key}"`, fatal: false },
    fixes: isMovable
      ? [
          {
            title: 'Move "rules" to the top level',
            preferred: true,
            changes: [...moves, { op: 'remove', path: at }],
          },
        ]
      : [],
  }
}
