import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../server/src/index.ts'
import { ADMISSIONS, type AdmissionCase, FILES, formatRoles } from '../../cases/admission.ts'

const signingRequest = (signerName: string) =>
  `---\n{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: shop-client}, spec: {signerName: ${signerName}}}\n`

function verdictsOf(row: AdmissionCase, requests = signingRequest('example.com/signer')): string {
  const files = { ...FILES, 'csr.yaml': requests, 'roles.yaml': formatRoles(row, 'alice') }
  const texts = Object.entries(files).map(([name, text]) => ({ uri: `file:///${name}`, text }))
  return explain(texts, `kubectl ${row.line} --as alice`)
    .map(({ verdict }) => `${verdict}\n`)
    .join('')
}

for (const row of ADMISSIONS) {
  test(`kubectl ${row.line} with ${row.rule ?? 'no further rule'}`, () => {
    const verdicts = verdictsOf(row)
    assert.equal(/also needs (.*)/.exec(verdicts)?.[1], row.lacks, verdicts)
    // The plugin for owners is off by default.
    assert.match(verdicts, row.lacks?.startsWith('approve') ? /^Denied/m : /^(Allowed.*\n)+$/)
  })
}

test('the signer is unknown if requests with the same name differ in it', () => {
  const requests = signingRequest('example.com/signer') + signingRequest('example.com/other')
  assert.match(
    verdictsOf(ADMISSIONS.at(-1) ?? assert.fail(), requests),
    /^Depends: The answer depends on whether the signerName is/m,
  )
})
