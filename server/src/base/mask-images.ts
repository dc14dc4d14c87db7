const IMAGE_VALUE = /(\b(?:image|imageTag|tag|digest)["']?: +)(?:"[^"\n]*"|'[^'\n]*'|[^\s,{}[\]#&*|>][^\s,{}[\]]*)/g

/** Gives all images in a YAML text the same name and tag, so that a comparison ignores them. */
export const maskImages = (yaml: string): string => yaml.replace(IMAGE_VALUE, '$1x')
