import type { ApiServerVerdict } from '../../../api/problem.ts'
import { CSIDriver } from '../../../generated/validators.js'
import { subdomainName } from '../../../kubernetes/name-rules.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { schemaInVersion } from '../../../objects/schema-terms.ts'
import { validateObjectMeta } from '../../../objects/validate-object-meta.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { Finding } from '../../contract/finding.ts'
import { objectMetaFinding } from '../../validation/object-meta-rejections.ts'
import { fieldErrorToVerdict } from '../../validation/rejection.ts'
import { createDecodableFilter, findStructureProblems, type StructureProblem } from '../../validation/structure.ts'
import { structureFindings } from '../../validation/structure-findings.ts'
import { type Serving, withoutClearedFields } from '../model/gated-fields.ts'
import type { CsiDriver } from '../model/model.ts'
import { readDriver } from '../model/read.ts'
import { driverSchema } from '../model/schema.ts'
import type { DriverError } from './faults.ts'
import { driverHeaderFindings, unknownSpecFieldVerdict } from './header.ts'
import { findMisplacedDriverKey } from './misplaced.ts'
import { driverErrorToFinding, isPlainDriverError } from './rejections.ts'
import { validateDriver } from './validate.ts'
import { driverWarnings } from './warnings.ts'

/** What kubectl and the API server report for an object. */
export interface Analysis {
  model: CsiDriver
  serving: Serving
  /** In the order in which the server checks. */
  findings: Finding[]
  /** Rejections that are reported by rules in `rules/`, under their own ids. */
  errors: DriverError[]
  /** Fields that only later versions have; a rule in `rules/` reports them. */
  tooNew: string[]
  /** Everything that kubectl and the server report, including what the rules in `rules/` report. */
  verdicts: ApiServerVerdict[]
  rejected: boolean
}

/**
 * Simulates applying a CSIDriver: decodes and validates it, and collects the errors and warnings of kubectl and
 * kube-apiserver.
 */
export function analyzeDriver(object: KubernetesObject, context: CheckContext): Analysis {
  const { version, gates } = context
  const schema = schemaInVersion(driverSchema, version)
  const structureProblems = findStructureProblems(object.root, CSIDriver, schema)
  const oldDriver =
    context.old && readDriver(context.old.root, context.old.path, context.old.document.problems.length === 0)
  const serving: Serving = { version, gates, old: oldDriver }
  const complete = structureProblems.every(({ type }) => type !== 'Decode') && object.document.problems.length === 0
  const model = readDriver(object.root, object.path, complete)
  const tooNewFields = structureProblems.filter(isTooNew)
  const metadataRules = {
    name: subdomainName,
    namespaced: false,
    version,
    ...(oldDriver && { old: oldDriver.metadata }),
  }
  const errors = validateDriver(model, serving).filter(createDecodableFilter(structureProblems, object))
  const metadataFindings = validateObjectMeta(model.metadata, metadataRules).map(error =>
    objectMetaFinding(error, 'CSIDriver'),
  )
  const findings = [
    ...driverHeaderFindings(object),
    ...structureProblems
      .filter(problem => !isTooNew(problem))
      .flatMap(problem => structureFindings(object, problem, schema, findMisplacedDriverKey)),
    ...metadataFindings.filter(createDecodableFilter(structureProblems, object)),
    ...errors.filter(isPlainDriverError).map(error => driverErrorToFinding(error, model)),
  ]
  const analysis = {
    model,
    serving,
    findings,
    errors: errors.filter(error => !isPlainDriverError(error)),
    tooNew: tooNewFields.map(({ path }) => String(path.at(-1))),
  }
  const verdicts = verdictsOf(analysis)
  return { ...analysis, verdicts, rejected: verdicts.some(({ fatal }) => fatal) }
}

/**
 * Collects kube-apiserver's errors for a CSIDriver. Adds its warnings if it accepts the driver, at least without strict
 * field validation. `tooNew` has the spec fields that this Kubernetes version does not know yet.
 */
function verdictsOf({
  model,
  serving,
  findings,
  errors,
  tooNew,
}: Omit<Analysis, 'verdicts' | 'rejected'>): ApiServerVerdict[] {
  const rejections = [
    ...findings.flatMap(({ apiServer, message }) => (apiServer ? { message, ...apiServer } : [])),
    ...tooNew.map(unknownSpecFieldVerdict),
    ...errors.map(fieldErrorToVerdict),
  ]
  const isAccepted = !rejections.some(({ fatal, stage }) => fatal && stage !== 'strict')
  return [...rejections, ...(isAccepted ? driverWarnings(withoutClearedFields(model, serving), serving) : [])]
}

/** Fields that have their own rule for versions without them. */
const TOO_NEW: ReadonlySet<string> = new Set(['serviceAccountTokenInSecrets'])

const isTooNew = ({ type, path }: StructureProblem): boolean =>
  type === 'UnknownField' && path.length === 2 && path[0] === 'spec' && TOO_NEW.has(String(path[1]))
