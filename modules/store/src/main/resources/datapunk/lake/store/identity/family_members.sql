select family, id, checksums from family_members(?, ?::uuid[])
