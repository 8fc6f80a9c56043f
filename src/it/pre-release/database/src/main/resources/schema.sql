create table p2p_fence (
    name varchar(200) not null primary key,
    term bigint not null,
    holder varchar(255) not null
);
