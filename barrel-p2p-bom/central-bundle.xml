<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs the signed files of the published modules, the directories barrel-p2p-*, in the layout of a repository.
     Central's own plugin is not used, because it can upload, and it ignores maven.deploy.skip. -->
<project default="bundle">

    <property name="staging" location="${project.build.directory}/central"/>

    <target name="bundle">
        <loadresource property="group.path">
            <string value="${project.groupId}"/>
            <filterchain>
                <replacestring from="." to="/"/>
            </filterchain>
        </loadresource>
        <delete dir="${staging}"/>
        <copy todir="${staging}/${group.path}">
            <fileset dir=".." includes="barrel-p2p-*/target/barrel-p2p-*-${project.version}*" excludes="**/*SNAPSHOT*"/>
            <regexpmapper from="^(.+)/target/(.+)" to="\1/${project.version}/\2" handledirsep="true"/>
        </copy>
        <checksum algorithm="MD5" fileext=".md5">
            <fileset dir="${staging}" includes="**/*.jar **/*.pom"/>
        </checksum>
        <checksum algorithm="SHA-1" fileext=".sha1">
            <fileset dir="${staging}" includes="**/*.jar **/*.pom"/>
        </checksum>
        <zip destfile="${project.build.directory}/central-bundle.zip" basedir="${staging}" filesonly="true"/>
    </target>
</project>
