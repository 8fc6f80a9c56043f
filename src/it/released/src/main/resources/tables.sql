-- The tables of barrel.p2p.jdbc, for H2. Leave out those of the parts that you turn off.

-- discovery
create table p2p_node (
    cluster_name varchar(64) not null,
    node_name varchar(255) not null,
    address varchar(263) not null,
    created_at bigint not null,
    renewed_at bigint not null,
    primary key (cluster_name, node_name)
);

-- store
create table p2p_entry (
    cluster_name varchar(64) not null,
    replica varchar(16) not null,
    bucket smallint not null,
    entry_key varbinary(512) not null,
    entry_version varbinary(267) not null,
    entry_value varbinary(65536),
    written_at bigint not null,
    bytes integer not null,
    checksum bigint not null,
    set_aside boolean not null,
    primary key (cluster_name, replica, bucket, entry_key)
);

-- outbox
create table p2p_outbox (
    id varchar(32) not null,
    cluster_name varchar(64) not null,
    entry_key varbinary(512) not null,
    entry_version varbinary(267) not null,
    entry_value varbinary(65536) not null,
    primary key (id)
);

-- exactly-once
create table p2p_run (
    cluster_name varchar(64) not null,
    run_key binary(32) not null,
    occurrence varchar(400) not null,
    scope_name varchar(100) not null,
    writer bigint not null,
    expires_at bigint not null,
    primary key (cluster_name, run_key)
);
create index p2p_run_expiry on p2p_run (cluster_name, expires_at);

-- lease
create table p2p_lease (
    cluster_name varchar(64) not null,
    lease_name varchar(200) not null,
    scope_name varchar(100) not null,
    application varchar(100) not null,
    holder varchar(320) not null,
    term bigint not null,
    renewals bigint not null,
    expires_at bigint not null,
    primary key (cluster_name, lease_name, scope_name)
);

-- The application's own table.
create table journal (line varchar(200) not null);
