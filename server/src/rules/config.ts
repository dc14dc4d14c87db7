import type { RulePage } from './rule-page.ts'

export const configRules: readonly RulePage[] = [
  {
    id: 'config/invalid-value',
    severity: 'error',
    exampleFile: '.whichrule.yaml',
    docs: {
      finds: 'A setting in .whichrule.yaml that is unknown or invalid.',
      why: 'The line has no effect, so the intended setting or rule keeps its default. Only the first YAML document is read. A file named .whichrule.yml or whichrule.yaml is not read at all, so it is reported too.',
      fixes:
        'Changes it to the most similar key, rule id or preset, or to the intended severity: warning for "warn", information for "info", off for "none".',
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
      why: 'The entry has no effect. If it is misspelled, answers still depend on the source. If the source was removed, a later source with that name would be trusted without a review.',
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
