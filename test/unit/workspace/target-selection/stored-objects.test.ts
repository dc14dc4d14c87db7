/** Tests which objects count in a file that kube-apiserver would not store as it is written. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { ask, podGrant, WEB } from '../../../support/small-projects.ts'

test('an invalid subject voids a binding, unless it is a placeholder that a script replaces', () => {
  const askWithSubject = (name: string) => {
    const subjects = `${WEB}, { kind: ServiceAccount, name: ${name}, namespace: shop }`
    return ask({ 'rbac.yaml': podGrant('shop/reader', 'list', subjects) }, 'list pods -n shop --as shop/web').word
  }
  assert.equal(askWithSubject('my_account'), 'Denied')
  assert.equal(askWithSubject('__ACCOUNT__'), 'Allowed')
})
