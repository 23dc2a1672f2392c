-- The registration by which a connection signs in with OAuth; empty if it has a password. Its secret holds the tokens.
alter table connection add column oauth_client text not null default '', add column oauth_tenant text not null default '';
