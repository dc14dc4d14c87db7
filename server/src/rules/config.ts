import type { RulePage } from './rule-page.ts'

export const configRules: readonly RulePage[] = [
  {
    id: 'config/invalid-value',
    severity: 'error',
    exampleFile: '.whichrule.yaml',
    docs: {
      finds: 'A setting in .whichrule.yaml that is unknown or invalid.',
      why: 'Whichrule ignores an invalid setting, and uses the default instead. It only reads the first YAML document of .whichrule.yaml. It also reports a file named .whichrule.yml or whichrule.yaml, because it reads no settings from files with these names.',
      fixes:
        'The quick fix corrects a misspelled key, rule id, preset or severity. For example, it changes "warn" to "warning", "info" to "information", and "none" to "off".',
      bad: `kubernetesVerson: "1.30"
rules:
  apiserver/warning: info
  suppression/unusd: off
`,
      good: `kubernetesVersion: "1.30"
rules:
  apiserver/warning: information
  suppression/unused: off
`,
    },
  },
  {
    id: 'config/unknown-source',
    severity: 'warning',
    exampleFile: '.whichrule.yaml',
    docs: {
      finds: 'An entry of assumeEmpty that matches no source in the repository.',
      why: [
        'The setting assumeEmpty lists sources that Whichrule cannot download, such as a private Helm chart. Whichrule assumes that these sources add no roles, bindings, policies or pods.',
        'An entry that matches no source has no effect. If the entry is misspelled, Whichrule still treats the content of the intended source as unknown. If you removed the source, also remove the entry. Otherwise a new source with the same name would be trusted without a review.',
      ].join('\n\n'),
      bad: 'assumeEmpty: [HelmRelease shop/removed]\n',
      good: 'assumeEmpty: []\n',
    },
  },
  {
    id: 'config/newer-version',
    severity: 'information',
    exampleFile: '.whichrule.yaml',
    docs: {
      finds: 'A Kubernetes version that is newer than any that Whichrule knows.',
      why: 'The files are checked for the newest known version. Fields and resources of later versions are reported as unknown until you update Whichrule.',
      bad: 'kubernetesVersion: "1.99"\n',
      good: 'kubernetesVersion: "1.36"\n',
    },
  },
]
