/** The options that name the input of a command. */

/** For the commands that cannot use the output of another program. */
export const IN_PROCESS_OPTIONS = {
  filename: { short: 'f', value: 'PATH', multiple: true, isPath: true, description: 'The same as PATH.' },
  kustomize: {
    short: 'k',
    value: 'DIR',
    multiple: true,
    isPath: true,
    description: 'Build this kustomization, or this Flux or Argo CD cluster.',
  },
  helm: { value: 'CHART', isPath: true, description: 'Render this chart.' },
  values: { value: 'FILE', multiple: true, isPath: true, description: 'A values file for the chart.' },
  set: { value: 'K=V', multiple: true, description: 'A value for the chart.' },
  release: { value: 'NAME', description: 'The release name of the chart.' },
  target: { value: 'NAME', description: 'Only this entry of "whichrule targets".' },
} as const

export const INPUT_OPTIONS = {
  ...IN_PROCESS_OPTIONS,
  external: { description: 'Let kubectl or Helm build it, for example if it has remote resources.' },
  context: { value: 'NAME', description: 'Read the objects of a cluster with kubectl, except Secrets and ConfigMaps.' },
} as const
