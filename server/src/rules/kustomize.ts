import type { RulePage } from './rule-page.ts'

export const kustomizeRules: readonly RulePage[] = [
  {
    id: 'kustomize/build-fails',
    severity: 'error',
    docs: {
      finds: 'A kustomization that kustomize cannot build.',
      why: [
        'kustomize prints nothing if one step of a build fails, so none of its objects are applied. The cause is often in another folder: a base changes, and the patch of one overlay no longer fits.',
        'The rule reports a JSON patch that does not apply, a patch for an object that the build lacks, a missing resource, component or patch file, an empty item, a resource that is listed twice, two objects with the same name, kustomizations that include each other, and a syntax error in a kustomization. It also checks the patches that Flux or Argo CD adds.',
      ].join('\n\n'),
      exceptions: [
        'A script, Makefile or pipeline names the missing path, or Git ignores it. It is then probably created before the build, and "whichrule check" names it in a note.',
        'The missing path has a variable, or is in a submodule or outside of the repository.',
        'The missing resource belongs to an example, or is the ClusterServiceVersion that operator-sdk generates. Or the input of a generator is missing.',
        'The patch belongs to an Argo CD Application for a tag or commit, or is for a template that asks the cluster for its APIs or objects.',
        'The patched object has an unknown change, or has a kind that Whichrule does not read.',
        'The kustomization is test data.',
      ],
    },
  },
]
