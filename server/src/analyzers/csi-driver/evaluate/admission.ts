import type { ApiServerVerdict } from '../../../api/problem.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type StoredDriver, toStoredDriver } from '../model/served.ts'
import { listDroppedDriverFields } from '../model/stored.ts'
import { type Analysis, analyzeDriver } from '../validate/analyze.ts'
import type { Versions } from './facts.ts'

/** What the API server of the mount's cluster does when the CSIDriver is created. */
export interface AdmissionResult {
  accepted: boolean
  /** The server's messages. */
  errors: string[]
  /** Fields that it does not store, such as "spec.seLinuxMount". */
  dropped: string[]
  warnings: string[]
  /** undefined: the CSIDriver is rejected. */
  stored: StoredDriver | undefined
  /** The answer depends on template values. */
  incomplete: boolean
}

/** The result if there is no CSIDriver. */
export const NOTHING_TAKEN: Omit<AdmissionResult, 'stored'> = {
  accepted: true,
  errors: [],
  dropped: [],
  warnings: [],
  incomplete: false,
}

type Validation = Versions['fieldValidation']

/** Simulates creating the CSIDriver with the given kube-apiserver version, feature gates and field validation. */
export function admitDriver(
  object: KubernetesObject,
  { apiserver, apiserverGates, fieldValidation }: Versions,
): AdmissionResult {
  const analysis = analyzeDriver(object, { version: apiserver, gates: apiserverGates })
  const { verdicts, model, serving } = analysis
  const errors = errorsOf(verdicts, fieldValidation)
  const { incomplete } = model
  if (errors.length > 0) return { accepted: false, errors, dropped: [], warnings: [], stored: undefined, incomplete }
  return {
    accepted: true,
    errors,
    dropped: droppedBy(analysis),
    warnings: warningsOf(verdicts, fieldValidation),
    stored: toStoredDriver(model, serving),
    incomplete,
  }
}

/** The server stops at the first stage that fails; unknown fields are errors only with strict validation. */
function errorsOf(verdicts: readonly ApiServerVerdict[], validation: Validation): string[] {
  const fatal = verdicts.filter(({ fatal, stage }) => fatal && (stage !== 'strict' || validation === 'Strict'))
  const [first] = STAGES.map(stage => fatal.filter(verdict => verdict.stage === stage)).filter(
    stageVerdicts => stageVerdicts.length > 0,
  )
  if (!first) return []
  const texts = first.map(({ message = '' }) => message)
  if (first[0]?.stage === 'strict') return [`strict decoding error: ${texts.join(', ')}`]
  return first[0]?.stage === 'validation' ? first.map(({ path, message }) => `${path}: ${message ?? ''}`) : texts
}

const STAGES: readonly ApiServerVerdict['stage'][] = ['yaml', 'discovery', 'decode', 'strict', 'validation']

function droppedBy({ verdicts, model, serving }: Analysis): string[] {
  const unknown = verdicts.flatMap(({ type, path }) => (type === 'UnknownField' ? [path] : []))
  return [...unknown, ...listDroppedDriverFields(model, serving).map(field => `spec.${field}`)]
}

function warningsOf(verdicts: readonly ApiServerVerdict[], validation: Validation): string[] {
  const unknown = verdicts.flatMap(({ type, message = '' }) => (type === 'UnknownField' ? [message] : []))
  const warnings = verdicts.flatMap(({ type, message = '' }) => (type === 'Warning' ? [message] : []))
  return [...(validation === 'Warn' ? unknown : []), ...warnings]
}
