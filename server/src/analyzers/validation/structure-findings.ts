import type { KubernetesObject } from '../../objects/object.ts'
import type { Schema } from '../../objects/schema-terms.ts'
import type { Finding } from '../contract/finding.ts'
import { wrongTypeFinding } from './decode-finding.ts'
import { duplicateKeyFinding } from './duplicate-finding.ts'
import type { StructureProblem } from './structure.ts'
import { type FindMisplaced, unknownFieldFinding } from './unknown-field.ts'

/**
 * Converts a structure problem to findings, for an object that kubectl sends with fieldValidation=Strict. Duplicate
 * keys are not fatal, because kubectl keeps only the last value when it converts YAML to JSON. Overriding a key that
 * "<<" merged is not reported.
 */
export function structureFindings(
  object: KubernetesObject,
  problem: StructureProblem,
  schema: Schema | undefined,
  findMisplaced: FindMisplaced,
): Finding[] {
  switch (problem.type) {
    case 'Decode':
      return [wrongTypeFinding(object, problem, 'object', schema)]
    case 'UnknownField':
      return [unknownFieldFinding(object, problem, schema, findMisplaced)]
    case 'DuplicateField':
      return problem.merge === 'first' ? [] : [duplicateKeyFinding(object, problem, { fatal: false })]
  }
}
