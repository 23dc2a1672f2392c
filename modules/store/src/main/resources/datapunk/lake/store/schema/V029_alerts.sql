-- An alert, active or recently resolved.
-- subject: which device, import, standby or folder it is about.
-- notified: the notifications that a process has claimed. version: grows with each change, for optimistic locking.
create table alert (
    id         uuid primary key,
    rule       text not null,
    subject    text not null,
    parameters jsonb not null,
    started    timestamptz not null,
    resolved   timestamptz,
    notified   text[] not null,
    version    int not null
);
create unique index alert_active on alert (rule, subject) where resolved is null;

-- A rule that the owner has changed. threshold: null for the default.
create table alert_rule (
    rule      text primary key,
    enabled   boolean not null,
    threshold bigint
);

-- Either one dismissed alert, or a silence for all alerts of a rule and subject.
create table alert_mute (
    rule      text not null,
    subject   text not null,
    dismissed uuid,
    until     timestamptz,
    primary key (rule, subject)
);
