select max(name) from migration
