-- deleted: when the deletion of the account was requested. The name is removed when nothing else is left.
-- The row itself stays, so that no later account gets its number.
alter table account
    alter column name drop not null,
    add column deleted timestamptz,
    add constraint account_deleted check (
        case when deleted is null then name is not null else disabled and token_hash is null end);
