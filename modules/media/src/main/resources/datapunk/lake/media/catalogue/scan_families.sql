select family, id, checksums from family_members($1, $2::uuid[])
