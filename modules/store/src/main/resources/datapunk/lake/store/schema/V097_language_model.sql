-- The lake's language model, in the row of the administrator. The ID changes with the address or the model.
create table llm_model (
    shard_key      int  primary key,
    id             uuid not null,
    url            text not null,
    model          text not null,
    context_tokens int  not null,
    sealed_key     text not null
);

-- The kinds of data that an account lets the model with this ID read.
create table llm_consent (
    shard_key int    primary key,
    model_id  uuid   not null,
    kinds     text[] not null
);

select fence_tables();
