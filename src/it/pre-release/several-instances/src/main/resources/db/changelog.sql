--liquibase formatted sql

--changeset bank:1
create table account (id bigint primary key, owner varchar(100), balance int not null);
insert into account values (1, 'Ada', 100), (2, 'Ben', 100);
create table interest (tick varchar(200) not null);
