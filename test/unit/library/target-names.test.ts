/** The short names of targets. */
import { expect, it } from 'vitest'
import { distinguishTargets } from '../../../server/src/api/target-names.ts'

it.each([
  ['a shared start and end', ['envs/dev/addons', 'envs/prod/addons'], ['dev', 'prod']],
  ['the file of a Terraform installation', ['infra/main.tf@config/dev', 'infra/dns.tf@config/prod'], ['dev', 'prod']],
  ['a shared environment', ['a/main.tf@prod', 'b/main.tf@prod'], ['a', 'b']],
  ['a shared helmfile', ['helmfile.yaml:db', 'helmfile.yaml:web'], ['db', 'web']],
  ['no part of a step', ['envs/prod-eu', 'envs/prod-us'], ['prod-eu', 'prod-us']],
  ['no step in the middle', ['a/envs/dev', 'b/envs/prod'], ['a/envs/dev', 'b/envs/prod']],
  ['never a whole name', ['envs/prod', 'envs/prod/eu'], ['prod', 'prod/eu']],
  ['no folder of a single target', ['envs/prod', 'envs/prod'], ['envs/prod']],
  ['nothing of a phrase', ['charts/web', 'charts/web with a/b.yaml'], ['charts/web', 'charts/web with a/b.yaml']],
])('a list of targets leaves out %s', (_, names, titles) => {
  expect(distinguishTargets(names)).toEqual(titles)
})
