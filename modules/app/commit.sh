#!/bin/sh
# Prints the commit of the sources for the jar, such as 16f13d96, followed by "-dirty" if they have uncommitted changes.
# Prints nothing if the sources are not a Git checkout, even if a folder above them is one.
cd "$(dirname -- "$0")/../.." || exit
[ -e .git ] && commit=$(git rev-parse --verify --quiet HEAD 2>/dev/null) || exit 0
changes=$(git --no-optional-locks status --porcelain -- pom.xml modules webroot 2>/dev/null)
printf '%.8s%s\n' "$commit" "${changes:+-dirty}"
