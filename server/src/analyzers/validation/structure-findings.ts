import type { KubernetesObject } from '../../objects/object.ts'
import type { Schema } from '../../objects/schema-terms.ts'
import type { Finding } from '../finding.ts'
import { wrongTypeFinding } from './decode-finding.ts'
import { duplicateKeyFinding } from './duplicate-finding.ts'
import type { StructureProblem } from './structure.ts'
import { type FindMisplaced, unknownFieldFinding } from './unknown-field.ts'

/**
 * Problems in the structure of an object that kubectl sends with fieldValidation=Strict. The server never gets
 * duplicate keys, because kubectl keeps only the last one when it converts YAML to JSON. So a key may override one from
 * "<<".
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
