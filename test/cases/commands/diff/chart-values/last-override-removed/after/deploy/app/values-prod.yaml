# use the defaults
