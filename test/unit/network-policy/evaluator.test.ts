import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, it } from 'vitest'
import {
  includesPort,
  intersectPorts,
  reasonsAtPort,
  subtractPorts,
  unionOfPorts,
} from '../../../server/src/analyzers/network-policy/evaluate/port-set.ts'
import { PROTOCOLS } from '../../../server/src/analyzers/shared/port-ranges.ts'

describe('There is one evaluator of connections', () => {
  const folder = new URL('../../../server/src/analyzers/network-policy/', import.meta.url)
  const filesWith = (pattern: RegExp): string[] =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .map(name => name.replaceAll('\\', '/'))
      .filter(name => name.endsWith('.ts') && pattern.test(readFileSync(new URL(name, folder), 'utf8')))
      .sort()

  it('one function decides which policies select a pod', () => {
    assert.deepEqual(filesWith(/\b(?:selectsLabels|matchSelector|matchPodLabels)\([\w.]*policy\.podSelector/), [
      'evaluate/selection.ts',
    ])
    assert.deepEqual(filesWith(/\.candidates\(/), ['evaluate/selection.ts'])
  })

  it('one function decides whether a peer matches', () => {
    assert.deepEqual(filesWith(/(?<!function )\bmatchSelector\(/), ['evaluate/doubts.ts'])
    assert.deepEqual(filesWith(/(?<!function )\bmatch(?:PodLabels|Namespace)\(/), [
      'evaluate/istio/policies.ts',
      'evaluate/peer.ts',
      'evaluate/selection.ts',
    ])
  })

  it('explain and reach compare no labels themselves, except to word a cause and to find the pods of a Service', () => {
    const own = filesWith(/\b(?:selectsLabels|meetsRequirement)\(/).filter(name => /^(?:explain|reach)\//.test(name))
    assert.deepEqual(own, ['explain/peer-result.ts', 'explain/resolve-ends.ts', 'explain/trace/peer-words.ts'])
  })
})

it('Union, intersection and difference of port sets are right for each port, with its reasons', async () => {
  const number = fc.constantFrom(1, 2, 80, 81, 65535)
  const range = fc
    .tuple(fc.constantFrom(...PROTOCOLS), number, number, fc.nat(2))
    .map(([protocol, a, b, reason]) => ({ protocol, first: Math.min(a, b), last: Math.max(a, b), reasons: [reason] }))
  const ports = PROTOCOLS.flatMap(protocol => [1, 2, 3, 79, 80, 81, 82, 65535].map(port => ({ protocol, port })))
  await fc.assert(
    fc.property(fc.array(range), fc.array(range), (first, second) => {
      const [a, b] = [unionOfPorts(first), unionOfPorts(second)]
      for (const port of ports) {
        const [inA, inB] = [reasonsAtPort(a, port), reasonsAtPort(b, port)]
        assert.deepEqual(inA, [...new Set(reasonsAtPort(first, port))])
        assert.deepEqual(reasonsAtPort(intersectPorts(a, b), port), inA.length && inB.length ? [...inA, ...inB] : [])
        assert.deepEqual(reasonsAtPort(subtractPorts(a, b), port), inB.length ? [] : inA)
        assert(a.filter(one => includesPort(one, port)).length <= 1)
      }
    }),
  )
})
