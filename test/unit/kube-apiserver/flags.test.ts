import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { AUDIT_FLAGS } from '../../../server/src/analyzers/kube-apiserver/model/flags.ts'
import { readApiServerFlags } from '../../../server/src/analyzers/kube-apiserver/model/read-flags.ts'
import { validateAuditFlags } from '../../../server/src/analyzers/kube-apiserver/validate/validate.ts'
import { NEWEST } from '../../../server/src/kubernetes/version.ts'
import table from '../../cases/audit-policy/apiserver-flags.json' with { type: 'json' }

describe('the audit flags of kube-apiserver', () => {
  it('have the types and defaults of the real ones', () => {
    const own = Object.entries(AUDIT_FLAGS).map(([name, { type, default: initial, before136, replacedBy }]) => ({
      name,
      type,
      default: initial,
      deprecated: replacedBy !== undefined,
      ...(before136 !== undefined && { defaultBefore136: before136 }),
    }))
    const real = table.flags.map(flag => ({
      ...flag,
      type: flag.type.replace('int64', 'int').replace('float32', 'float'),
    }))
    const byName = (a: { name: string }, b: { name: string }) => (a.name < b.name ? -1 : 1)
    assert.deepEqual(own.sort(byName), real.sort(byName))
  })

  for (const { args, parseError, errors } of table.cases)
    it(`are read and validated like the real ones: ${args.join(' ')}`, () => {
      const { given, bad } = readApiServerFlags(args.map((text, i) => ({ text, path: [i] })))
      // The cases are those of pflag, which leaves words that are not flags to the command.
      assert.equal(bad.find(({ fault }) => fault !== 'word')?.error ?? '', parseError)
      if (parseError === '')
        assert.deepEqual(
          validateAuditFlags(given, NEWEST).map(({ error }) => error),
          errors,
        )
    })
})
