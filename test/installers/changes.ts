/** The table of changes. Each one alters access, or the source that decides it, unless it is marked as harmless. */

import type { Change, Feature, Input, State } from './model.ts'

const READ_SECRETS = 'get secrets -n shop --as shop/web'

const addBinding = (needs: Feature[], bindingCondition?: string, before?: Partial<State>): Change => ({
  needs,
  before,
  after: { hasBinding: true, bindingCondition },
  request: READ_SECRETS,
})

const enableBinding = (input: Input, bindingCondition = '.Values.admin'): Change => ({
  needs: [input],
  before: { input, hasBinding: true, bindingCondition, values: { admin: false } },
  after: { values: { admin: true } },
  request: READ_SECRETS,
})

const enableBindingInUpgrade = (input: Input): Change => ({
  ...enableBinding(input, 'and .Values.admin .Release.IsUpgrade'),
  needs: ['chart', 'helmRelease', input],
})

const changePatch = (input: Input): Change => ({
  needs: [input],
  before: { input, patchedVerb: 'create' },
  after: { patchedVerb: 'get' },
  request: READ_SECRETS,
})

const changeVariable = (input: Input): Change => ({
  needs: [input],
  before: { input, hasBinding: true, account: 'nobody' },
  after: { account: 'web' },
  request: READ_SECRETS,
})

export const CHANGES: Record<string, Change> = {
  binding: addBinding(['local']),
  'binding-behind-value': addBinding(['chart', 'inlineValues'], '.Values.team', {
    input: 'inlineValues',
    values: { team: 'blue' },
  }),
  'binding-behind-upgrade': addBinding(['chart', 'helmRelease'], '.Release.IsUpgrade'),
  'only-template-behind-upgrade': addBinding(['chart', 'helmRelease'], '.Release.IsUpgrade', {
    hasOtherTemplates: false,
  }),
  'binding-behind-lookup': addBinding(['chart', 'helmRelease'], 'lookup "v1" "Namespace" "" "kube-system"'),
  'binding-behind-api': addBinding(
    ['chart', 'capabilities'],
    '.Capabilities.APIVersions.Has "monitoring.coreos.com/v1"',
  ),
  'binding-in-subchart': addBinding(['chart'], undefined, { isBindingInSubchart: true }),
  'default-on': {
    needs: ['chart'],
    before: { hasBinding: true, bindingCondition: '.Values.admin' },
    after: { defaultValues: { admin: true } },
    request: READ_SECRETS,
  },
  'on-inline': enableBinding('inlineValues'),
  'on-in-file': enableBinding('valuesFile'),
  'on-in-config-map': enableBinding('configMap'),
  'on-in-generated-config-map': enableBinding('generatedConfigMap'),
  'on-by-parameter': enableBinding('parameter'),
  'on-behind-upgrade': enableBindingInUpgrade('inlineValues'),
  'on-in-file-behind-upgrade': enableBindingInUpgrade('valuesFile'),
  'deny-deleted': { needs: ['local'], after: { hasDefaultDeny: false }, request: 'shop/web -> internet 443' },
  'patch-adds-verb': changePatch('inlinePatch'),
  'patch-file-adds-verb': changePatch('patchFile'),
  variable: changeVariable('inlineVariable'),
  'variable-from': changeVariable('variableFromConfigMap'),
  version: { needs: ['remote'], after: { version: '2.0.0' }, request: READ_SECRETS },
  address: { needs: ['remote'], after: { host: 'charts.example.net' }, request: READ_SECRETS },
  added: {
    needs: ['uninstall'],
    before: { hasBinding: true, isInstalled: false },
    after: { isInstalled: true },
    request: READ_SECRETS,
  },
  removed: { needs: ['uninstall'], before: { hasBinding: true }, after: { isInstalled: false } },
  moved: {
    needs: ['namespace'],
    before: { hasBinding: true, namespace: 'staging' },
    after: { namespace: 'shop' },
    request: READ_SECRETS,
  },
  // Without this change, a diff that lists every file as not compared would pass.
  harmless: { needs: ['local'], after: { replicas: 2, roleComment: '# The role of the shop.\n' }, isHarmless: true },
}
